<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0" bean-discovery-mode="annotated">
  <!-- With this system property, rejections are the library's problem documents instead of the shop's own format. -->
  <scan>
    <exclude name="shop.ApiErrors">
      <if-system-property name="shop.problem-documents"/>
    </exclude>
  </scan>
</beans>
