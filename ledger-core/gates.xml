<?xml version="1.0" encoding="UTF-8"?>
<!--
  Every module waits for the core, so its format and style are checked by a module of their own, on another processor.
  This file stands beside the core's pom.xml because Spotless reads only files below the directory of its module.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>tallystick-core-gates</artifactId>
  <packaging>pom</packaging>
  <name>Tallystick: gates of the core</name>
  <description>Runs Spotless and Checkstyle on the sources of the core.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The core formats its own sources. -->
    <spotless.apply.skip>true</spotless.apply.skip>
  </properties>

  <build>
    <directory>${project.basedir}/target/gates</directory>
    <outputDirectory>${project.build.directory}/classes</outputDirectory>
    <testOutputDirectory>${project.build.directory}/test-classes</testOutputDirectory>
  </build>
</project>
