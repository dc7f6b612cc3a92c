<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
  "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Rules for test sources. -->
<module name="Checker">
  <property name="charset" value="UTF-8" />
  <module name="TreeWalker">
    <module name="MethodLength">
      <property name="max" value="70" />
      <message key="maxLen.method" value="{2} has {0} lines, the limit is {1}: split it." />
    </module>
    <module name="AvoidStarImport" />
    <module name="OneTopLevelClass" />
    <module name="OuterTypeFilename" />
  </module>
</module>
