<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.2">
  <persistence-unit name="library">
    <!-- This unit uses the server's default datasource. Do not name java:comp/DefaultDataSource here, because
         Payara could then roll back the writes of a REQUIRES_NEW EJB with those of its caller. -->
  </persistence-unit>
</persistence>
