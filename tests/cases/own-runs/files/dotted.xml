<testsuite name="pytest" time="30">
<testcase classname="" name="tests.test_gpu" time="0"><skipped message="collection skipped"/></testcase>
<testcase classname="tests.v1.2.test_old" name="test_a" time="20"/>
<testcase classname="tests.test_new" name="test_a" time="10"/>
</testsuite>
