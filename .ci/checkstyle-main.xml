<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
  "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Rules for main sources. The formatter owns the layout; these are about what a reader needs. -->
<module name="Checker">
  <property name="charset" value="UTF-8" />
  <!-- Checkstyle cannot parse a module's descriptor. -->
  <module name="BeforeExecutionExclusionFileFilter">
    <property name="fileNamePattern" value="module-info\.java$" />
  </module>
  <module name="JavadocPackage" />
  <!-- Unlike ArchitectureContract, this also covers the node, the CLI, the starter and the examples. -->
  <module name="RegexpSingleline">
    <property name="id" value="recurringSchedule" />
    <property name="format" value="(\.|::)(scheduleAtFixedRate|scheduleWithFixedDelay)\b" />
    <property name="message" value="One exception silently ends this schedule: use BackgroundTask." />
  </module>
  <!-- Measurements sample at a fixed rate. -->
  <module name="SuppressionSingleFilter">
    <property name="id" value="recurringSchedule" />
    <property name="files" value="tallystick[\\/]benchmarks[\\/]" />
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="partialSync" />
    <property name="format" value="&quot;rw[sd]&quot;|\bStandardOpenOption\.D?SYNC\b|\bgetFD\(\)" />
    <property name="message" value="On macOS this leaves the data in the cache of the disk: use AtomicFiles or FileChannel.force." />
  </module>
  <!-- These map only hexadecimal digits, which are the same in all locales. -->
  <module name="SuppressionSingleFilter">
    <property name="id" value="caseMappingInSql" />
    <property name="files" value="[\\/](DerivedRows|PostgresErasureGuard)\.java$" />
  </module>
  <module name="TreeWalker">
    <module name="IllegalTokenText">
      <property name="id" value="caseMappingInSql" />
      <property name="tokens" value="STRING_LITERAL, TEXT_BLOCK_CONTENT" />
      <property name="format" value="\b(lower|upper|lcase|ucase)\(|\bilike\b" />
      <property name="ignoreCase" value="true" />
      <property name="message" value="Case mapping in SQL follows the default locale: compare the names in Java." />
    </module>
    <module name="MethodLength">
      <property name="max" value="70" />
      <message key="maxLen.method" value="{2} has {0} lines, the limit is {1}: split it." />
    </module>
    <module name="MissingJavadocType">
      <property name="scope" value="protected" />
    </module>
    <module name="InvalidJavadocPosition" />
    <module name="AvoidStarImport" />
    <module name="OneTopLevelClass" />
    <module name="OuterTypeFilename" />
  </module>
</module>
