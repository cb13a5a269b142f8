<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.idempotent</groupId>
    <artifactId>quarkus-apps</artifactId>
    <version>3.0.0</version>
  </parent>

  <artifactId>scenarios-quarkus-outbox</artifactId>
  <name>Idempotent for Jakarta EE: the outbox on Quarkus</name>
  <description>The application of OutboxIT, whose classes also run on the other servers. Never published.</description>

  <dependencies>
    <dependency>
      <groupId>io.idempotent</groupId>
      <artifactId>idempotent-quarkus</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.idempotent</groupId>
      <artifactId>idempotent-outbox</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-hibernate-orm</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-jdbc-postgresql</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-rest-jackson</artifactId>
    </dependency>
  </dependencies>
</project>
