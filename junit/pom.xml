<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.lograft</groupId>
    <artifactId>lograft-parent</artifactId>
    <version>0.3.0</version>
  </parent>

  <artifactId>lograft-junit</artifactId>
  <name>Lograft :: junit</name>
  <description>A JUnit 5 extension that runs a broker inside the test's JVM.</description>

  <dependencies>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-server</artifactId>
      <exclusions>
        <exclusion>
          <groupId>io.lograft</groupId>
          <artifactId>lograft-kafka</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- Bundled, see below. -->
      <groupId>io.lograft</groupId>
      <artifactId>lograft-kafka</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The broker needs one version of Kafka's internal classes; the application under test keeps its own kafka-clients. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>${maven-shade-plugin.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>io.lograft:lograft-kafka</include>
                  <include>org.apache.kafka:kafka-clients</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>io.lograft:lograft-kafka</artifact>
                  <includes>
                    <include>io/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>org.apache.kafka:kafka-clients</artifact>
                  <includes>
                    <include>org/apache/kafka/common/**</include>
                    <include>org/apache/kafka/clients/**</include>
                    <include>**/NOTICE</include>
                  </includes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>org.apache.kafka</pattern>
                  <shadedPattern>io.lograft.shaded.kafka</shadedPattern>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise a second build would shade the shaded jar, and keep its old classes. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
