<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="rumour" tests="1" failures="0" errors="0" skipped="0" time="5.076">
  <properties>
    <property name="completion" value="complete"/>
    <property name="seed" value="1"/>
    <property name="trace_sha256" value="941a09b487bf2b90383d00227397e7778a9a159e67911337719e16f4f9a74767"/>
    <property name="replay" value="./omerta run rumour.yaml"/>
    <property name="warning.ended_early" value="4 of 4 replications ended early, the first without 93 of 100 rumours; the results cover only the time until then (the duration is 60 s)"/>
  </properties>
  <testcase classname="rumour" name="accounting: every message sent, duplicates included, was delivered, was dropped or is in flight" time="0"/>
</testsuite>
