<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.2">
  <persistence-unit name="library">
    <jta-data-source>java:comp/DefaultDataSource</jta-data-source>
  </persistence-unit>
</persistence>
