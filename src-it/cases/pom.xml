<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.idempotent</groupId>
    <artifactId>src-it</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>cases</artifactId>
  <name>Idempotent for Jakarta EE: generated cases</name>
  <description>The generated tests, which run on Weld and inside real servers. Never published.</description>

  <properties>
    <maven.compiler.release>${oldest.java}</maven.compiler.release>
    <!-- This module only exercises the library, so it has the checks of tests. -->
    <error-prone.for-main>${error-prone.for-tests}</error-prone.for-main>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.idempotent</groupId>
      <artifactId>idempotent-cdi</artifactId>
    </dependency>
    <dependency>
      <groupId>io.idempotent</groupId>
      <artifactId>testing</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.smallrye.reactive</groupId>
      <artifactId>mutiny</artifactId>
      <version>${mutiny.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
