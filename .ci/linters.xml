<?xml version="1.0" encoding="UTF-8"?>
<!-- The tools of .ci/lint, .ci/api and .ci/coverage. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.lograft</groupId>
  <artifactId>lograft-linters</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <profiles>
    <profile>
      <id>lint</id>
      <dependencies>
        <dependency>
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_core</artifactId>
          <!-- The last release that runs on JDK 17. -->
          <version>2.42.0</version>
        </dependency>
        <dependency>
          <groupId>com.uber.nullaway</groupId>
          <artifactId>nullaway</artifactId>
          <version>0.12.10</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>api</id>
      <dependencies>
        <dependency>
          <groupId>com.github.siom79.japicmp</groupId>
          <artifactId>japicmp</artifactId>
          <version>0.23.1</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>coverage</id>
      <dependencies>
        <dependency>
          <groupId>org.jacoco</groupId>
          <artifactId>org.jacoco.agent</artifactId>
          <version>0.8.16</version>
          <classifier>runtime</classifier>
        </dependency>
        <dependency>
          <groupId>org.jacoco</groupId>
          <artifactId>org.jacoco.cli</artifactId>
          <version>0.8.16</version>
          <classifier>nodeps</classifier>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>
</project>
