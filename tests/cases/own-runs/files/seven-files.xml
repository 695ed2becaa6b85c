<?xml version="1.0" encoding="utf-8"?><testsuites><testsuite name="pytest" errors="0" failures="0" skipped="0" tests="17" time="600" timestamp="2026-05-04T10:00:00" hostname="h"><testcase classname="tests.test_a" name="test_0" time="10"/>
<testcase classname="tests.test_a" name="test_1" time="20"/>
<testcase classname="tests.test_b" name="test_0" time="40"/>
<testcase classname="tests.test_b" name="test_1" time="20"/>
<testcase classname="tests.test_b" name="test_2" time="10"/>
<testcase classname="tests.test_c" name="test_0" time="50"/>
<testcase classname="tests.test_c" name="test_1" time="40"/>
<testcase classname="tests.test_d" name="test_0" time="25"/>
<testcase classname="tests.test_d" name="test_1" time="25"/>
<testcase classname="tests.test_e" name="test_0" time="5"/>
<testcase classname="tests.test_e" name="test_1" time="5"/>
<testcase classname="tests.test_f" name="test_0" time="60"/>
<testcase classname="tests.test_f" name="test_1" time="50"/>
<testcase classname="tests.test_db" name="test_0" time="80"/>
<testcase classname="tests.test_db" name="test_1" time="60"/>
<testcase classname="tests.test_db" name="test_2" time="60"/>
<testcase classname="tests.test_db" name="test_3" time="40"/>
</testsuite></testsuites>