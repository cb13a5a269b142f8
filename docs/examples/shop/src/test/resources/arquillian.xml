<arquillian xmlns="http://jboss.org/schema/arquillian">
  <container qualifier="payara-micro" default="true">
    <configuration>
      <!-- maven-dependency-plugin fetches this jar. The server uses its temporary H2 database, and no Redis. -->
      <property name="microJar">target/dependency/payara-micro.jar</property>
      <property name="cmdOptions">-XX:TieredStopAtLevel=1 -Dh2.bindAddress=127.0.0.1 -Didempotent.redis.address=</property>
      <property name="extraMicroOptions">--nohazelcast --disablephonehome --prebootcommandfile payara/localhost-only.txt</property>
    </configuration>
    <!-- The adapter would use the machine's host name, on which this server does not listen. -->
    <protocol type="Servlet 5.0">
      <property name="host">127.0.0.1</property>
    </protocol>
  </container>
</arquillian>
