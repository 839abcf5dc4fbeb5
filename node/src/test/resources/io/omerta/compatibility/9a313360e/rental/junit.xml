<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="rental" tests="11" failures="0" errors="0" skipped="0" time="25.070">
  <properties>
    <property name="completion" value="complete"/>
    <property name="seed" value="1"/>
    <property name="trace_sha256" value="a86d38be4afd4aa0db22d635766ccb5be2c0c1f6aa758b192a454ef9058cde85"/>
    <property name="replay" value="./omerta run rental.yaml"/>
  </properties>
  <testcase classname="rental" name="books-converge: honest nodes that have been connected for ten minutes have equal ledgers" time="0"/>
  <testcase classname="rental" name="plain-sums: every balance that no double spend touches is the plain sum of what was signed" time="0"/>
  <testcase classname="rental" name="money-conserved: no balance is negative, and balances, open locks and fees add up to the grants" time="0"/>
  <testcase classname="rental" name="firm-payments-stay: no firm payment is lost while the steward and two thirds of the witnesses are honest" time="0"/>
  <testcase classname="rental" name="bounded-losses: no honest provider loses more than its trust limits, plus its allowance" time="0"/>
  <testcase classname="rental" name="fair-pay: no honest provider serves more than a minute unpaid, and no honest consumer signs for a VM that it cannot reach" time="0"/>
  <testcase classname="rental" name="no-honest-condemned: no honest peer signs two blocks at one height, or votes for two decisions or settlements of one session" time="0"/>
  <testcase classname="rental" name="steps-hold: no step of an honest state machine is rolled back by an error" time="0"/>
  <testcase classname="rental" name="ends-in-time: every state machine ends within four hours of its lock, or of the grace period if it awaits a closing" time="0"/>
  <testcase classname="rental" name="declared-invariants: every invariant of the protocol files holds after every step" time="0"/>
  <testcase classname="rental" name="accounting: every message sent, duplicates included, was delivered, was dropped or is in flight" time="0"/>
</testsuite>
