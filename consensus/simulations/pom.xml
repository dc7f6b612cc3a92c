<?xml version="1.0" encoding="UTF-8"?>
<!--
  Maven starts a module only when those that it needs have passed their tests. The simulations take minutes, so they
  run here, in parallel with the modules that need the engines. Their sources are with the other tests of the engines.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>tallystick-simulations</artifactId>
  <packaging>pom</packaging>
  <name>Tallystick: simulations</name>
  <description>Runs the tests of the consensus engines that simulate whole clusters.</description>

  <properties>
    <!-- One JVM: a second one would JIT-compile the same code again. -->
    <test.tuning>${test.optimising}</test.tuning>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <consensus.directory>${project.basedir}/..</consensus.directory>
    <coverage.data>${consensus.directory}/target/jacoco.exec</coverage.data>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-consensus</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>simulations</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <workingDirectory>${consensus.directory}</workingDirectory>
              <classesDirectory>${consensus.directory}/target/classes</classesDirectory>
              <testClassesDirectory>${consensus.directory}/target/test-classes</testClassesDirectory>
              <includes>
                <include>${test.simulations}</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
