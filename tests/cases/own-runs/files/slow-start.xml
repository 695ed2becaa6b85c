<testsuites><testsuite name="pytest" tests="4" time="11.6">
<testcase classname="tests.test_a" name="test_all" time="5"/>
<testcase classname="tests.test_b" name="test_all" time="4"/>
<testcase classname="tests.test_c" name="test_all" time="3"/>
<testcase classname="tests.test_d" name="test_all" time="3"/>
</testsuite></testsuites>
