<?xml version="1.0" encoding="UTF-8"?>
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee"
       xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
       xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/beans_4_0.xsd"
       version="4.0" bean-discovery-mode="annotated">
  <!-- RESTEasy makes beans of all resources that it finds, and these must not deploy. -->
  <scan>
    <exclude name="io.idempotent.jaxrs.WrongResources$Locating"/>
    <exclude name="io.idempotent.jaxrs.WrongResources$Sending"/>
    <exclude name="io.idempotent.jaxrs.WrongResources$Suspending"/>
    <exclude name="io.idempotent.jaxrs.WrongResources$Writing"/>
    <exclude name="io.idempotent.jaxrs.WrongResources$AddingACookie"/>
    <exclude name="io.idempotent.jaxrs.WrongResources$WritingByAField"/>
    <exclude name="io.idempotent.jaxrs.WrongResources$ReadingByServlet"/>
    <exclude name="io.idempotent.jaxrs.WrongResources$Many"/>
    <exclude name="io.idempotent.jaxrs.WithoutScopeTest$CallingItself"/>
    <exclude name="io.idempotent.jaxrs.requests.LargeAndMarkedBodiesTest$LaterImports"/>
    <exclude name="io.idempotent.jaxrs.fixtures.RightsDesk$Authorizer">
      <if-system-property name="tests.without-authorizer"/>
    </exclude>
  </scan>
</beans>
