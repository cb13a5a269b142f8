<ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
  <assembly-descriptor>
    <application-exception>
      <exception-class>io.idempotent.it.ejb.Failures$InDescriptor</exception-class>
    </application-exception>
  </assembly-descriptor>
</ejb-jar>
