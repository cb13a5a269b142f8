<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.idempotent</groupId>
    <artifactId>quarkus-apps</artifactId>
    <version>1.9.1</version>
  </parent>

  <artifactId>scenarios-quarkus-logins-released</artifactId>
  <name>Idempotent for Jakarta EE: lazy logins on release 1.9.0</name>
  <description>The application of LoginsIT before its upgrade, with the jars of 1.9.0. Never published.</description>

  <dependencies>
    <dependency>
      <groupId>io.idempotent</groupId>
      <artifactId>scenarios</artifactId>
      <version>${project.version}</version>
      <classifier>logins</classifier>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.idempotent.released</groupId>
      <artifactId>idempotent-cdi</artifactId>
      <version>1.9.0</version>
      <scope>system</scope>
      <systemPath>${maven.multiModuleProjectDirectory}/src-it/releases/1.9.0/idempotent-cdi.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>io.idempotent.released</groupId>
      <artifactId>idempotent-jaxrs-filter</artifactId>
      <version>1.9.0</version>
      <scope>system</scope>
      <systemPath>${maven.multiModuleProjectDirectory}/src-it/releases/1.9.0/idempotent-jaxrs-filter.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-agroal</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-elytron-security-properties-file</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-jdbc-h2</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-jsonb</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-narayana-jta</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-oidc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-rest</artifactId>
    </dependency>
  </dependencies>
</project>
