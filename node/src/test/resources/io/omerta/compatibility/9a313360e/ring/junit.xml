<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="ring" tests="4" failures="0" errors="0" skipped="0" time="9.684">
  <properties>
    <property name="completion" value="complete"/>
    <property name="seed" value="1"/>
    <property name="trace_sha256" value="bdbfcfc1bda01c2b33cacb65927f46c5bbf56c90fd8abb7c2f0e84966f589dd9"/>
    <property name="replay" value="./omerta run ring.yaml"/>
    <property name="warning.model" value="crashes: [[1, false]]"/>
  </properties>
  <testcase classname="ring" name="moves: the token moves" time="0"/>
  <testcase classname="ring" name="runs-to-its-end: the program neither exits nor hangs" time="0"/>
  <testcase classname="ring" name="accounting: every message sent, duplicates included, was delivered, was dropped or is in flight" time="0"/>
  <testcase classname="ring" name="plugins-repeat: the program is deterministic" time="0"/>
</testsuite>
