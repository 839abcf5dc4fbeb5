<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="l01-partition" tests="14" failures="0" errors="0" skipped="0" time="14.316">
  <properties>
    <property name="completion" value="complete"/>
    <property name="seed" value="1"/>
    <property name="trace_sha256" value="89a00d907d8028739de7db302cf32a50dab12679f66e198a271d3ff5def6922e"/>
    <property name="replay" value="./omerta run l01-partition.yaml --replications 1"/>
  </properties>
  <testcase classname="l01-partition" name="payments/within-bound: payments: no money is created, honest ledgers agree with each other and the plain sums, no firm payment is lost, and no honest node loses more than its bound" time="0"/>
  <testcase classname="l01-partition" name="payments/accounting: payments: every message sent, duplicates included, was delivered, was dropped or is in flight" time="0"/>
  <testcase classname="l01-partition" name="payments/attack.happened[0]: payments: in every replication, slots with rivals is at least 1" time="0"/>
  <testcase classname="l01-partition" name="payments/attack.resisted[1]: payments: in every replication, honest loss outside the guarantees is at most 0 cr" time="0"/>
  <testcase classname="l01-partition" name="payments-without-testimony/accounting: payments-without-testimony: every message sent, duplicates included, was delivered, was dropped or is in flight" time="0"/>
  <testcase classname="l01-partition" name="payments-without-testimony/attack.happened[0]: payments-without-testimony: in every replication, slots with rivals is at least 1" time="0"/>
  <testcase classname="l01-partition" name="payments-without-testimony/attack.control: payments-without-testimony: without testimony the attack succeeds" time="0"/>
  <testcase classname="l01-partition" name="rentals/within-bound: rentals: no money is created, honest ledgers agree with each other and the plain sums, no firm payment is lost, and no honest node loses more than its bound" time="0"/>
  <testcase classname="l01-partition" name="rentals/accounting: rentals: every message sent, duplicates included, was delivered, was dropped or is in flight" time="0"/>
  <testcase classname="l01-partition" name="rentals/attack.happened[0]: rentals: in every replication, slots with rivals is at least 1" time="0"/>
  <testcase classname="l01-partition" name="rentals/attack.resisted[1]: rentals: in every replication, honest loss outside the guarantees is at most 0 cr" time="0"/>
  <testcase classname="l01-partition" name="rentals-without-testimony/accounting: rentals-without-testimony: every message sent, duplicates included, was delivered, was dropped or is in flight" time="0"/>
  <testcase classname="l01-partition" name="rentals-without-testimony/attack.happened[0]: rentals-without-testimony: in every replication, slots with rivals is at least 1" time="0"/>
  <testcase classname="l01-partition" name="rentals-without-testimony/attack.control: rentals-without-testimony: without testimony the attack succeeds" time="0"/>
</testsuite>
