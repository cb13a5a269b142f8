<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <!-- With Redisson, WildFly would write responses with Jackson, which ignores @JsonbTransient.
       If your application already uses Jackson, set true, or fields with @JsonIgnore appear. -->
  <context-param>
    <param-name>resteasy.preferJacksonOverJsonB</param-name>
    <param-value>false</param-value>
  </context-param>
  <request-character-encoding>UTF-8</request-character-encoding>
  <!-- This also covers ViewExpiredException. The server's own error page can show a stack trace. -->
  <error-page>
    <error-code>500</error-code>
    <location>/error.html</location>
  </error-page>
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>Pages for customers</web-resource-name>
      <url-pattern>/transfers.html</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>customer</role-name>
    </auth-constraint>
  </security-constraint>
  <security-role>
    <role-name>customer</role-name>
  </security-role>
  <security-role>
    <role-name>staff</role-name>
  </security-role>
</web-app>
