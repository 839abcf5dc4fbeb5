<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="rental" tests="7" failures="0" errors="0" skipped="0" time="7.779">
  <properties>
    <property name="completion" value="complete"/>
    <property name="seed" value="1"/>
    <property name="trace_sha256" value="b4a5509fe94318d31d071885bac99e036a0510949b58f119a8e83670c3201133"/>
    <property name="replay" value="./omerta run rental.yaml"/>
  </properties>
  <testcase classname="rental" name="fair-pay: no honest provider serves more than a minute unpaid, and no honest consumer signs for a VM that it cannot reach" time="0"/>
  <testcase classname="rental" name="no-honest-condemned: no honest peer signs two blocks at one height, or votes for two decisions or settlements of one session" time="0"/>
  <testcase classname="rental" name="only-liars-accused: no honest peer holds a proof against another honest peer" time="0"/>
  <testcase classname="rental" name="steps-hold: no step of an honest state machine is rolled back by an error" time="0"/>
  <testcase classname="rental" name="ends-in-time: every state machine ends within four hours of its lock, or of the grace period if it awaits a closing" time="0"/>
  <testcase classname="rental" name="declared-invariants: every invariant of the protocol files holds after every step" time="0"/>
  <testcase classname="rental" name="accounting: every message sent, duplicates included, was delivered, was dropped or is in flight" time="0"/>
</testsuite>
