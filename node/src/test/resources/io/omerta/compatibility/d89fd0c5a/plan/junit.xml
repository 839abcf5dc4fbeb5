<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="plan" tests="2" failures="0" errors="0" skipped="0" time="3.728">
  <properties>
    <property name="completion" value="complete"/>
    <property name="seed" value="1"/>
    <property name="trace_sha256" value="565e9f4e0b1ef5eb7954d8b2b6a83daadb1419d4902829cadbdea0fd70817cdb"/>
    <property name="replay" value="./omerta run plan.yaml"/>
  </properties>
  <testcase classname="plan" name="within-bound: no money is created, and no honest node loses more than the challenge&#39;s bound" time="0"/>
  <testcase classname="plan" name="accounting: every message sent, duplicates included, was delivered, was dropped or is in flight" time="0"/>
</testsuite>
