<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>AccuracyChart</name>
    <message>
        <source>What accuracy costs</source>
        <translation>正确率的代价</translation>
    </message>
    <message>
        <source>threshold · finish time</source>
        <translation>阈值 · 完成时间</translation>
    </message>
    <message>
        <source>cost · finish time</source>
        <translation>费用 · 完成时间</translation>
    </message>
    <message>
        <source>means of %1 seeds</source>
        <translation>%1 个种子的平均值</translation>
    </message>
    <message>
        <source>this run</source>
        <translation>本次运行</translation>
    </message>
    <message>
        <source>Condorcet&apos;s formula</source>
        <translation>孔多塞公式</translation>
    </message>
    <message>
        <source>formula</source>
        <translation>公式</translation>
    </message>
    <message>
        <source>model alone</source>
        <translation>只用模型</translation>
    </message>
    <message>
        <source>people alone</source>
        <translation>只用人工</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>费用</translation>
    </message>
    <message>
        <source>Cost in %1</source>
        <translation>费用（%1）</translation>
    </message>
    <message>
        <source>Accuracy by number of answers</source>
        <translation>正确率与回答数</translation>
    </message>
</context>
<context>
    <name>AlertHooks</name>
    <message>
        <source>resolved</source>
        <translation>已解除</translation>
    </message>
    <message>
        <source>cleared before it fired</source>
        <translation>未触发即结束</translation>
    </message>
    <message>
        <source>fires, value %1</source>
        <translation>触发，值为 %1</translation>
    </message>
    <message>
        <source>pending, value %1</source>
        <translation>待触发，值为 %1</translation>
    </message>
    <message>
        <source>notification: %1 firing</source>
        <translation>通知：%1 条触发中</translation>
    </message>
    <message>
        <source>notification: all resolved</source>
        <translation>通知：全部解除</translation>
    </message>
    <message>
        <source>nodes asked for: %1</source>
        <translation>要求的节点数：%1</translation>
    </message>
    <message>
        <source>drains the node</source>
        <translation>排空该节点</translation>
    </message>
    <message>
        <source>fails the node over</source>
        <translation>对该节点做故障切换</translation>
    </message>
    <message>
        <source>stops the run</source>
        <translation>停止运行</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Describe an alerting rule</source>
        <translation>描述一条告警规则</translation>
    </message>
    <message>
        <source>Alerting rules</source>
        <translation>告警规则</translation>
    </message>
    <message>
        <source>Scraping and notifications</source>
        <translation>采集与通知</translation>
    </message>
    <message>
        <source>Or: “NodeDown: when up == 0 for 1 min then drain”.</source>
        <translation>或者：“NodeDown: when up == 0 for 1 min then drain”。</translation>
    </message>
    <message>
        <source>Enter adds: %1</source>
        <translation>按 Enter 添加：%1</translation>
    </message>
</context>
<context>
    <name>AlertList</name>
    <message>
        <source>nothing to report</source>
        <translation>无告警</translation>
    </message>
    <message>
        <source>%1 fired</source>
        <translation>触发 %1 次</translation>
    </message>
    <message>
        <source>%1 of %2 missed</source>
        <translation>%2 起中漏报 %1 起</translation>
    </message>
    <message>
        <source>%1 too late</source>
        <translation>%1 起报得太迟</translation>
    </message>
    <message>
        <source>%1 false</source>
        <translation>误报 %1 次</translation>
    </message>
    <message>
        <source>%1 flapped</source>
        <translation>抖动 %1 次</translation>
    </message>
    <message>
        <source>%1 to detect</source>
        <translation>发现用时 %1</translation>
    </message>
    <message>
        <source>%1 to resolve</source>
        <translation>解除用时 %1</translation>
    </message>
</context>
<context>
    <name>AnswersText</name>
    <message numerus="yes">
        <source>%Ln image(s)</source>
        <translation>
            <numerusform>%Ln 张图像</numerusform>
        </translation>
    </message>
    <message>
        <source>All three answer the same job: %1.</source>
        <translation>三种答案针对同一个作业：%1。</translation>
    </message>
    <message>
        <source>This job takes about %1 on this computer. Run it?</source>
        <translation>这个作业在本机上约需 %1。要运行吗？</translation>
    </message>
    <message>
        <source>This scenario has programs but no tasks.</source>
        <translation>这个场景只有程序，没有任务。</translation>
    </message>
    <message>
        <source>The three answers compare how long a job of tasks takes.</source>
        <translation>三种答案比较的是做完一组任务要多久。</translation>
    </message>
    <message>
        <source>The formula has no finite value for this job.</source>
        <translation>对这个作业，公式算不出有限的值。</translation>
    </message>
    <message>
        <source>The simulation does not finish, so there is nothing to compare.</source>
        <translation>仿真没有跑完，无法比较。</translation>
    </message>
    <message>
        <source>The formula says %1, the simulation %2.</source>
        <translation>公式算出 %1，仿真得到 %2。</translation>
    </message>
    <message>
        <source>The formula and the simulation both say %1.</source>
        <translation>公式和仿真的结果都是 %1。</translation>
    </message>
    <message>
        <source>The simulation says %1.</source>
        <translation>仿真结果为 %1。</translation>
    </message>
    <message>
        <source>The simulation says %1, this computer needed %2.</source>
        <translation>仿真得到 %1，本机用了 %2。</translation>
    </message>
    <message>
        <source>The simulation says %1, the saved run needed %2.</source>
        <translation>仿真得到 %1，运行记录中用了 %2。</translation>
    </message>
    <message>
        <source>Timing a sample of the work alone…</source>
        <translation>正在单独运行少量样本并计时…</translation>
    </message>
    <message>
        <source>Running on this computer…</source>
        <translation>正在本机上运行…</translation>
    </message>
    <message>
        <source>It has ended, but there is no simulation to compare it with.</source>
        <translation>运行已结束，但没有可供比较的仿真。</translation>
    </message>
    <message>
        <source>It did not finish</source>
        <translation>没有跑完</translation>
    </message>
    <message>
        <source>Not measured yet</source>
        <translation>尚未测量</translation>
    </message>
    <message>
        <source>It could not start</source>
        <translation>无法启动</translation>
    </message>
    <message>
        <source>The kernel Spin fits this job and needs no files.</source>
        <translation>计算程序“空转”适合这个作业，且不需要任何文件。</translation>
    </message>
    <message numerus="yes">
        <source>on %Ln thread(s)</source>
        <translation>
            <numerusform>用 %Ln 个线程</numerusform>
        </translation>
    </message>
    <message>
        <source>delayed most: %1, by %2</source>
        <translation>延误最多的是 %1，多用了 %2</translation>
    </message>
    <message>
        <source>Simulation</source>
        <translation>仿真</translation>
    </message>
    <message>
        <source>on the scenario&apos;s cluster</source>
        <translation>在场景中的集群上</translation>
    </message>
    <message>
        <source>Real run</source>
        <translation>实际运行</translation>
    </message>
    <message>
        <source>measured</source>
        <translation>实测</translation>
    </message>
    <message>
        <source>saved</source>
        <translation>来自记录</translation>
    </message>
    <message>
        <source>this computer</source>
        <translation>本机</translation>
    </message>
    <message>
        <source>The workload&apos;s file records %1 on its own machines.</source>
        <translation>工作负载文件记录的原集群上的用时为 %1。</translation>
    </message>
    <message>
        <source>Recorded: a mean wait of %1, with %2 % of the cores in use. Simulated: %3 and %4 %.</source>
        <translation>记录：平均等待 %1，核的利用率 %2%。仿真：%3 和 %4%。</translation>
    </message>
    <message>
        <source>A saved run keeps neither processor times nor images.</source>
        <translation>运行记录不保存处理器时间和图像。</translation>
    </message>
    <message numerus="yes">
        <source>measured at %1 on %Ln core(s)</source>
        <translation>
            <numerusform>%1 在 %Ln 个核心上测得</numerusform>
        </translation>
    </message>
    <message>
        <source>this computer was busy: load average %1</source>
        <translation>当时计算机较忙：平均负载 %1</translation>
    </message>
    <message>
        <source>It cannot run for real</source>
        <translation>无法实际运行</translation>
    </message>
    <message>
        <source>The system %1 is only simulated. Watch shows its formulas beside its metrics.</source>
        <translation>系统 %1 只能仿真。它的公式与指标并列显示在“观看”页。</translation>
    </message>
    <message>
        <source>Both use the scenario&apos;s cluster: %1.</source>
        <translation>两者都针对场景中的集群：%1。</translation>
    </message>
    <message>
        <source>%1 per image</source>
        <translation>每张 %1</translation>
    </message>
    <message>
        <source>%1, in %2.</source>
        <translation>%1，用时 %2。</translation>
    </message>
    <message>
        <source>This job has more images than the scenario, so that it could be watched.</source>
        <translation>为了便于观看，这个作业的图像比场景中的多。</translation>
    </message>
    <message>
        <source>Failed requests are left out: %1 in the simulation.</source>
        <translation>失败的请求不计在内：仿真中有 %1 个。</translation>
    </message>
    <message>
        <source>Failed requests are left out: %1 in the simulation, and %2 in the real run.</source>
        <translation>失败的请求不计在内：仿真中有 %1 个，实际运行中有 %2 个。</translation>
    </message>
    <message>
        <source>No request is answered in the simulation.</source>
        <translation>仿真中没有任何请求得到响应。</translation>
    </message>
    <message>
        <source>This is the mean latency, which no formula gives for such a load.</source>
        <translation>这是平均延迟；这类负载没有可用的公式。</translation>
    </message>
    <message>
        <source>Its mean latency was %1.</source>
        <translation>其平均延迟为 %1。</translation>
    </message>
    <message>
        <source>The sample&apos;s mean time may be off by %1 %.</source>
        <translation>样本的平均时间可能有 %1% 的偏差。</translation>
    </message>
    <message>
        <source>%1 inputs</source>
        <translation>%1 个输入</translation>
    </message>
</context>
<context>
    <name>AnswersWording</name>
    <message numerus="yes">
        <source>%Ln worker(s)</source>
        <translation>
            <numerusform>%Ln 个工作线程</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln task(s)</source>
        <translation>
            <numerusform>%Ln 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>Formula</source>
        <translation>公式</translation>
    </message>
    <message>
        <source>one task after the other</source>
        <translation>逐个执行任务</translation>
    </message>
    <message>
        <source>with the times of tasks alone</source>
        <translation>按任务单独运行的耗时</translation>
    </message>
    <message>
        <source>A worker is one core. The formula takes each task on the node that is fastest for it.</source>
        <translation>一个工作线程对应一个核心。公式按每个任务在最快节点上的耗时计算。</translation>
    </message>
    <message>
        <source>A measurement first times a sample of the work alone. The formula and the simulation then use those times and this computer&apos;s workers instead of the scenario&apos;s cluster.</source>
        <translation>测量时先单独运行少量样本并计时。之后公式和仿真改用这些耗时和本机的工作线程，不再用场景中的集群。</translation>
    </message>
    <message>
        <source>The formula and the simulation use the durations of the tasks in the saved run.</source>
        <translation>公式和仿真采用运行记录中各任务的耗时。</translation>
    </message>
    <message>
        <source>The saved run states what one worker alone needed. Formula and simulation divide that time among the tasks by their durations.</source>
        <translation>运行记录写明了一个工作线程单独运行的用时。公式和仿真按各任务耗时的比例分摊这段时间。</translation>
    </message>
    <message>
        <source>Each task spins for a stated processor time.</source>
        <translation>每个任务空转给定的处理器时间。</translation>
    </message>
    <message numerus="yes">
        <source>First, %Ln image(s) ran alone: %1 of processor time each.</source>
        <translation>
            <numerusform>先单独识别了 %Ln 张图像：每张的处理器时间为 %1。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>First, %Ln matrix product(s) ran alone: %1 of processor time each.</source>
        <translation>
            <numerusform>先单独做了 %Ln 次矩阵乘法：每次的处理器时间为 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>The formula and the simulation use that time.</source>
        <translation>公式和仿真都按这个时间计算。</translation>
    </message>
    <message>
        <source>No task is shortened for any of the answers.</source>
        <translation>三种答案都没有缩短任何任务。</translation>
    </message>
    <message>
        <source>For all three alike: %1. Data, release times and node failures are scaled with it.</source>
        <translation>三种答案同样处理：%1。数据量、释放时间和节点故障时间按同一比例缩小。</translation>
    </message>
    <message>
        <source>For all three alike, by the limit of the scenario&apos;s kernel: %1. Releases and failures keep their times.</source>
        <translation>按场景中计算程序的 limit，三种答案同样处理：%1。释放时间和故障时间不变。</translation>
    </message>
    <message>
        <source>every task shortened to %1 %</source>
        <translation>每个任务缩短到 %1%</translation>
    </message>
    <message>
        <source>1 image in %1</source>
        <translation>每 %1 张图像取 1 张</translation>
    </message>
    <message>
        <source>Take 1 image in %1 for all three</source>
        <translation>三者都每 %1 张取 1 张</translation>
    </message>
    <message>
        <source>Take 1/%1 of each task for all three</source>
        <translation>三者都只取每个任务的 1/%1</translation>
    </message>
    <message>
        <source>They count only where a worker waits for one.</source>
        <translation>只有让工作线程等待的传输才算时间。</translation>
    </message>
    <message>
        <source>The formula runs one task at a time.</source>
        <translation>公式按一次只运行一个任务计算。</translation>
    </message>
    <message>
        <source>%1 of work in all; the formula counts %2.</source>
        <translation>计算共用时 %1，公式按 %2 计。</translation>
    </message>
    <message numerus="yes">
        <source>%1 in all, over %Ln worker(s).</source>
        <translation>
            <numerusform>共 %1，分摊到 %Ln 个工作线程。</numerusform>
        </translation>
    </message>
    <message>
        <source>Tasks spent time without a core.</source>
        <translation>任务有一段时间没有用上核心。</translation>
    </message>
    <message>
        <source>Tasks took longer than alone.</source>
        <translation>任务比单独运行时耗时更长。</translation>
    </message>
    <message>
        <source>Tasks were faster than alone.</source>
        <translation>任务比单独运行时更快。</translation>
    </message>
    <message>
        <source>More work was wasted.</source>
        <translation>浪费的计算更多。</translation>
    </message>
    <message>
        <source>Less work was wasted.</source>
        <translation>浪费的计算更少。</translation>
    </message>
    <message>
        <source>Workers were down for longer.</source>
        <translation>宕机时间更长。</translation>
    </message>
    <message>
        <source>Workers were down for less time.</source>
        <translation>宕机时间更短。</translation>
    </message>
    <message>
        <source>Workers waited longer for inputs.</source>
        <translation>等待输入的时间更长。</translation>
    </message>
    <message>
        <source>Workers waited less for inputs.</source>
        <translation>等待输入的时间更短。</translation>
    </message>
    <message>
        <source>Workers waited longer between tasks.</source>
        <translation>任务之间的等待更长。</translation>
    </message>
    <message>
        <source>Workers waited less between tasks.</source>
        <translation>任务之间的等待更短。</translation>
    </message>
    <message>
        <source>Workers were idle for longer at the end.</source>
        <translation>工作线程在最后空闲得更久。</translation>
    </message>
    <message>
        <source>Workers finished closer together.</source>
        <translation>各工作线程的结束时间更接近。</translation>
    </message>
    <message>
        <source>Transfers do not simply add up.</source>
        <translation>传输时间不是简单相加。</translation>
    </message>
    <message>
        <source>%1 workers share the work.</source>
        <translation>%1 个工作线程分担任务。</translation>
    </message>
    <message>
        <source>Tasks take longer than at full speed.</source>
        <translation>任务比全速运行时耗时更长。</translation>
    </message>
    <message>
        <source>Tasks take less time than the formula assumes.</source>
        <translation>任务耗时比公式算的短。</translation>
    </message>
    <message>
        <source>Programs take cores, too.</source>
        <translation>程序也占用核心。</translation>
    </message>
    <message>
        <source>Some work is wasted.</source>
        <translation>部分计算被浪费。</translation>
    </message>
    <message>
        <source>Workers are down.</source>
        <translation>有节点宕机。</translation>
    </message>
    <message>
        <source>Workers wait for the inputs of tasks.</source>
        <translation>工作线程在等任务的输入。</translation>
    </message>
    <message>
        <source>Workers wait for their next task.</source>
        <translation>工作线程在等下一个任务。</translation>
    </message>
    <message>
        <source>Some workers have nothing left to do.</source>
        <translation>有些工作线程已无事可做。</translation>
    </message>
    <message>
        <source>Smaller differences.</source>
        <translation>其他较小的差额。</translation>
    </message>
    <message>
        <source>Together they lasted %1 longer than their processor time.</source>
        <translation>它们的总耗时比处理器时间多 %1。</translation>
    </message>
    <message>
        <source>%1 in all, against %2 in the simulation.</source>
        <translation>共 %1，仿真中为 %2。</translation>
    </message>
    <message>
        <source>On the scenario&apos;s cluster, the stated work takes %1.</source>
        <translation>在场景中的集群上，给定的计算量需要 %1。</translation>
    </message>
</context>
<context>
    <name>BlankWords</name>
    <message>
        <source>It cannot be empty.</source>
        <translation>不能为空。</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>未设置</translation>
    </message>
    <message>
        <source>Write some text without commas or brackets.</source>
        <translation>请写一段不含逗号和方括号的文字。</translation>
    </message>
    <message numerus="yes">
        <source>%n more can be seen on the Text page.</source>
        <translation>
            <numerusform>另有 %n 项，见“文本”页。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BoardChartPainter</name>
    <message>
        <source>others</source>
        <translation>其他</translation>
    </message>
</context>
<context>
    <name>BuildProgress</name>
    <message>
        <source>The unsaved work is kept. Restore it in the complete window.</source>
        <translation>未保存的工作仍然保留着，请在完整窗口中恢复。</translation>
    </message>
    <message>
        <source>The build has stopped. Run app/start.sh again to finish it.</source>
        <translation>编译已中止。请再次运行 app/start.sh 来完成编译。</translation>
    </message>
    <message>
        <source>Lessons, the editor, plans, importers, systems and more schedulers are still being built.</source>
        <translation>课程、编辑器、规划、导入功能、各种系统和更多调度器仍在编译。</translation>
    </message>
    <message>
        <source>That takes about %1 min.</source>
        <translation>大约还需 %1 分钟。</translation>
    </message>
    <message>
        <source>“%1” needs the complete window, and will open there.</source>
        <translation>“%1”需要完整窗口，届时会在那里打开。</translation>
    </message>
    <message>
        <source>&amp;Continue in the complete window</source>
        <translation>在完整窗口中继续(&amp;C)</translation>
    </message>
    <message>
        <source>The file may need the complete window.</source>
        <translation>这个文件可能需要完整窗口。</translation>
    </message>
    <message>
        <source>The complete window is ready. Your scenario and runs come along when you continue.</source>
        <translation>完整窗口已就绪。继续时，你的场景和运行记录会一并带过去。</translation>
    </message>
    <message>
        <source>Needs the complete window</source>
        <translation>需要完整窗口</translation>
    </message>
</context>
<context>
    <name>CausalArrows</name>
    <message>
        <source>concurrent</source>
        <translation>并发</translation>
    </message>
    <message>
        <source>sent in the causal past</source>
        <translation>在因果过去中发出</translation>
    </message>
    <message>
        <source>causal past</source>
        <translation>因果过去</translation>
    </message>
    <message>
        <source>causal future</source>
        <translation>因果未来</translation>
    </message>
    <message>
        <source>Lamport clock: %1</source>
        <translation>Lamport 时钟：%1</translation>
    </message>
    <message>
        <source>Vector clock: %1</source>
        <translation>向量时钟：%1</translation>
    </message>
</context>
<context>
    <name>CommandSearch</name>
    <message>
        <source>Lesson %1</source>
        <translation>课程 %1</translation>
    </message>
    <message>
        <source>Scheduler %1</source>
        <translation>调度器 %1</translation>
    </message>
    <message>
        <source>System %1</source>
        <translation>系统 %1</translation>
    </message>
    <message>
        <source>Run %1 · %2</source>
        <translation>运行 %1 · %2</translation>
    </message>
</context>
<context>
    <name>CommandWording</name>
    <message>
        <source>with the times of the sample</source>
        <translation>使用样本的时间</translation>
    </message>
    <message>
        <source>The formula and the simulation use the times of the sample. A measurement runs the command for every input.</source>
        <translation>公式和仿真使用样本的时间。测量会对每个输入运行该命令。</translation>
    </message>
    <message>
        <source>The formula and the simulation use the times of the earlier sample, and nothing of this run.</source>
        <translation>公式和仿真使用先前样本的时间，不使用这次运行的任何数据。</translation>
    </message>
    <message>
        <source>Inputs took longer than the sample predicted.</source>
        <translation>输入的用时比样本预测的长。</translation>
    </message>
    <message>
        <source>Inputs were faster than the sample predicted.</source>
        <translation>输入的用时比样本预测的短。</translation>
    </message>
    <message>
        <source>Formula</source>
        <translation>公式</translation>
    </message>
    <message>
        <source>the sum of the times on these workers</source>
        <translation>在这些工作者上各输入用时之和</translation>
    </message>
</context>
<context>
    <name>ComparedRuns</name>
    <message>
        <source>cannot run it</source>
        <translation>无法运行</translation>
    </message>
    <message>
        <source>simulating …</source>
        <translation>正在仿真…</translation>
    </message>
    <message>
        <source>%1 (example)</source>
        <translation>%1（示例）</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Makespan</source>
        <translation>完工时间</translation>
    </message>
    <message>
        <source>Against best</source>
        <translation>与最快的相比</translation>
    </message>
    <message>
        <source>Utilisation</source>
        <translation>利用率</translation>
    </message>
    <message>
        <source>Data moved</source>
        <translation>传输量</translation>
    </message>
    <message>
        <source>Accuracy</source>
        <translation>正确率</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>费用</translation>
    </message>
    <message>
        <source>Mean wait</source>
        <translation>平均等待时间</translation>
    </message>
    <message>
        <source>p95 wait</source>
        <translation>等待时间 p95</translation>
    </message>
    <message>
        <source>Energy</source>
        <translation>能耗</translation>
    </message>
    <message>
        <source>Carbon</source>
        <translation>碳排放</translation>
    </message>
    <message>
        <source>✓ best</source>
        <translation>✓ 最佳</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>无结果</translation>
    </message>
</context>
<context>
    <name>CrowdText</name>
    <message>
        <source>normal</source>
        <translation>普通</translation>
    </message>
    <message>
        <source>expert</source>
        <translation>专家</translation>
    </message>
    <message>
        <source>sloppy</source>
        <translation>粗心</translation>
    </message>
    <message>
        <source>spammer</source>
        <translation>乱答者</translation>
    </message>
    <message>
        <source>adversary</source>
        <translation>捣乱者</translation>
    </message>
    <message>
        <source>you</source>
        <translation>你</translation>
    </message>
    <message>
        <source>away</source>
        <translation>不在</translation>
    </message>
    <message>
        <source>dropped out</source>
        <translation>掉线</translation>
    </message>
    <message>
        <source>banned</source>
        <translation>已封禁</translation>
    </message>
    <message>
        <source>right</source>
        <translation>正确</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>handed back</source>
        <translation>已退回</translation>
    </message>
    <message>
        <source>time ran out</source>
        <translation>已超时</translation>
    </message>
    <message>
        <source>withdrawn</source>
        <translation>已撤回</translation>
    </message>
    <message>
        <source>not decided yet</source>
        <translation>尚未确定</translation>
    </message>
    <message>
        <source>given up</source>
        <translation>已放弃</translation>
    </message>
    <message>
        <source>model-labelled</source>
        <translation>模型标注</translation>
    </message>
    <message>
        <source>decided by people</source>
        <translation>由标注员确定</translation>
    </message>
    <message>
        <source>decided by an expert</source>
        <translation>由专家确定</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>Model-labelled guess: %1, %2 sure</source>
        <translation>模型标注的猜测：%1，置信度 %2</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>回答数</translation>
    </message>
    <message>
        <source>True skill</source>
        <translation>真实水平</translation>
    </message>
    <message>
        <source>Estimated skill</source>
        <translation>估计水平</translation>
    </message>
    <message>
        <source>your turn</source>
        <translation>轮到你了</translation>
    </message>
    <message>
        <source>present</source>
        <translation>在场</translation>
    </message>
    <message>
        <source>no ground truth</source>
        <translation>真值未知</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>discarded</source>
        <translation>已作废</translation>
    </message>
    <message>
        <source>gold item</source>
        <translation>金标准题</translation>
    </message>
    <message>
        <source>Current item</source>
        <translation>当前题目</translation>
    </message>
</context>
<context>
    <name>CrowdTraits</name>
    <message>
        <source>The items of this job go to people under the system %1. Change it by its parameters.</source>
        <translation>这个作业的题目由系统 %1 交给标注员。请通过参数修改它。</translation>
    </message>
    <message>
        <source>Schedulers cannot run crowd jobs, so tick another workflow. The page Compare ranks labelling strategies.</source>
        <translation>调度器无法处理众包任务，请勾选其他工作流。“比较”页可以给各种标注策略排名。</translation>
    </message>
</context>
<context>
    <name>DagText</name>
    <message numerus="yes">
        <source>%Ln edge(s) from %1 to %2</source>
        <translation>
            <numerusform>从 %1 到 %2 有 %Ln 条边</numerusform>
        </translation>
    </message>
    <message>
        <source>Task or group</source>
        <translation>任务或分组</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>起始时刻</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>尝试</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类别</translation>
    </message>
    <message>
        <source>Predecessors</source>
        <translation>前驱</translation>
    </message>
    <message numerus="yes">
        <source>%Ln task(s)</source>
        <translation>
            <numerusform>%Ln 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>Task graph at %1</source>
        <translation>%1 时的任务图</translation>
    </message>
    <message>
        <source>makespan %1</source>
        <translation>完工时间 %1</translation>
    </message>
    <message>
        <source>Dots: data passed between tasks</source>
        <translation>圆点：任务之间传递的数据</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <extracomment>A number of tasks and their state: &quot;28 done&quot;</extracomment>
        <translation>%1 个%2</translation>
    </message>
    <message>
        <source>%1 of the work</source>
        <translation>占计算量的 %1</translation>
    </message>
    <message>
        <source>%1 on the critical path</source>
        <translation>在关键路径上占 %1</translation>
    </message>
    <message>
        <source>%2 depends on %1 through other kinds.</source>
        <translation>%2 通过其他类别依赖于 %1。</translation>
    </message>
</context>
<context>
    <name>DiagramViewport</name>
    <message>
        <source>%1 to %2</source>
        <translation>%1 到 %2</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>fit</source>
        <translation>显示全部</translation>
    </message>
    <message>
        <source>Click the other end, or choose it with the arrow keys and Enter.</source>
        <translation>点击另一端，或用方向键选中后按 Enter。</translation>
    </message>
</context>
<context>
    <name>DocumentSaver</name>
    <message>
        <source>%1 is write-protected.</source>
        <translation>%1 受写保护。</translation>
    </message>
    <message>
        <source>Save scenario</source>
        <translation>保存场景</translation>
    </message>
    <message>
        <source>Scenario (*.json)</source>
        <translation>场景 (*.json)</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>未保存的更改</translation>
    </message>
    <message>
        <source>%1 has changes that are not saved. Save them?</source>
        <translation>%1 有未保存的更改。要保存吗？</translation>
    </message>
    <message>
        <source>Your scenario was saved without the changes that the study made. To keep those, choose Redo and then Save scenario as.</source>
        <translation>场景已保存，但不含研究所做的改动。如需保留这些改动，请先选择“重做”，再选择“场景另存为”。</translation>
    </message>
    <message>
        <source>Save leaves out the changes that the study made. To keep those, cancel and choose Save scenario as.</source>
        <translation>保存的内容不含研究所做的改动。如需保留这些改动，请取消并选择“场景另存为”。</translation>
    </message>
</context>
<context>
    <name>Draft</name>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 个节点</translation>
    </message>
    <message>
        <source>%1 switches</source>
        <translation>%1 台交换机</translation>
    </message>
    <message>
        <source>%1 racks</source>
        <translation>%1 个机架</translation>
    </message>
    <message>
        <source>%1 links</source>
        <translation>%1 条链路</translation>
    </message>
    <message>
        <source>%1 tasks</source>
        <translation>%1 个任务</translation>
    </message>
    <message>
        <source>%1 edges</source>
        <translation>%1 条边</translation>
    </message>
    <message>
        <source>%1 items</source>
        <translation>%1 项</translation>
    </message>
</context>
<context>
    <name>Edits</name>
    <message>
        <source>%1 and %2 are connected already.</source>
        <translation>%1 与 %2 已经相连。</translation>
    </message>
    <message>
        <source>No rack is called %1.</source>
        <translation>没有名为 %1 的机架。</translation>
    </message>
    <message>
        <source>The name %1 is taken.</source>
        <translation>名称 %1 已经有了。</translation>
    </message>
    <message>
        <source>That would make a cycle: %1.</source>
        <translation>这样会形成环：%1。</translation>
    </message>
    <message>
        <source>%1 joins the run later than %2, so %2 cannot wait for it.</source>
        <translation>%1 比 %2 更晚加入运行，不能作为 %2 的前驱。</translation>
    </message>
    <message>
        <source>A workflow needs at least one task.</source>
        <translation>工作流至少要有一个任务。</translation>
    </message>
    <message>
        <source>A cluster needs at least one compute node.</source>
        <translation>集群至少要有一个计算节点。</translation>
    </message>
    <message>
        <source>A cluster can have only one storage node, and it already has %1.</source>
        <translation>集群只能有一个存储节点，现在是 %1。</translation>
    </message>
    <message>
        <source>Only compute nodes, switches and racks can be copied.</source>
        <translation>只能复制计算节点、交换机和机架。</translation>
    </message>
    <message>
        <source>A name must be one line of text, and cannot be empty or *.</source>
        <translation>名称只能有一行，不能为空，也不能是 *。</translation>
    </message>
</context>
<context>
    <name>ExampleWords</name>
    <message>
        <source>Ten tasks, three processors</source>
        <translation>十个任务，三个处理器</translation>
    </message>
    <message>
        <source>Every scheduling course draws this graph.</source>
        <translation>每门调度课都会画这张图。</translation>
    </message>
    <message>
        <source>A node dies</source>
        <translation>一个节点宕机</translation>
    </message>
    <message>
        <source>Finished work is lost. Which, and who repeats it?</source>
        <translation>已完成的结果丢了。丢了哪些？谁来重做？</translation>
    </message>
    <message>
        <source>Who is the leader?</source>
        <translation>谁是领导者？</translation>
    </message>
    <message>
        <source>Raft servers agree on a log while the network splits.</source>
        <translation>网络分区时，Raft 服务器如何就日志达成一致。</translation>
    </message>
    <message>
        <source>The full uplink</source>
        <translation>占满的上行链路</translation>
    </message>
    <message>
        <source>A shuffle has to pass the narrow links between racks.</source>
        <translation>混洗的数据都要经过机架之间的低带宽链路。</translation>
    </message>
    <message>
        <source>Cholesky, four schedulers</source>
        <translation>Cholesky 与四种调度器</translation>
    </message>
    <message>
        <source>One slow node</source>
        <translation>一个慢节点</translation>
    </message>
    <message>
        <source>How news spreads</source>
        <translation>消息如何传开</translation>
    </message>
    <message>
        <source>Image recognition</source>
        <translation>图像识别</translation>
    </message>
    <message>
        <source>A job that this computer can also run for real.</source>
        <translation>这个作业也能在本机上实际运行。</translation>
    </message>
    <message>
        <source>A mosaic of the sky</source>
        <translation>拼接天空图</translation>
    </message>
    <message>
        <source>Does one more node help?</source>
        <translation>多一个节点有用吗？</translation>
    </message>
    <message>
        <source>Add a node to Graham&apos;s example and see.</source>
        <translation>给 Graham 的例子加一个节点试试。</translation>
    </message>
    <message>
        <source>A cut link</source>
        <translation>中断的链路</translation>
    </message>
    <message>
        <source>Shared cores</source>
        <translation>共用核心</translation>
    </message>
    <message>
        <source>Long and short tasks share the cores of one node.</source>
        <translation>长任务和短任务共用一个节点的核心。</translation>
    </message>
    <message>
        <source>A scheduler of your own</source>
        <translation>自己编写调度器</translation>
    </message>
    <message>
        <source>HEFT as a page of Lua, ready to be changed.</source>
        <translation>用一页 Lua 写成的 HEFT，可以随意修改。</translation>
    </message>
    <message>
        <source>Jobs over several nodes</source>
        <translation>跨节点作业</translation>
    </message>
    <message>
        <source>A graph that grows</source>
        <translation>不断增长的任务图</translation>
    </message>
    <message>
        <source>Tasks arrive that the scheduler did not know of.</source>
        <translation>调度器事先不知道的任务陆续到来。</translation>
    </message>
    <message>
        <source>One cluster for all</source>
        <translation>共用一个集群</translation>
    </message>
    <message>
        <source>Why does my job wait?</source>
        <translation>我的作业为什么在等？</translation>
    </message>
    <message>
        <source>A cluster that grows</source>
        <translation>会伸缩的集群</translation>
    </message>
    <message>
        <source>The bill</source>
        <translation>账单</translation>
    </message>
    <message>
        <source>The night report</source>
        <translation>夜间报表</translation>
    </message>
    <message>
        <source>How many nodes finish it by six in the morning?</source>
        <translation>要多少个节点才能在早上六点前完成？</translation>
    </message>
    <message>
        <source>A rack goes dark</source>
        <translation>一个机架断电</translation>
    </message>
    <message>
        <source>Back to the start</source>
        <translation>从头再来</translation>
    </message>
    <message>
        <source>One lost result, and its whole lineage runs again.</source>
        <translation>丢了一个结果，整条血缘都要重做。</translation>
    </message>
    <message>
        <source>Too seldom loses work, too often loses time.</source>
        <translation>太少会丢失工作，太多会浪费时间。</translation>
    </message>
    <message>
        <source>A retry storm</source>
        <translation>重试风暴</translation>
    </message>
    <message>
        <source>A short overload that never ends.</source>
        <translation>一次短暂的过载，却再也没有结束。</translation>
    </message>
    <message>
        <source>The alert that came too late</source>
        <translation>来得太晚的告警</translation>
    </message>
    <message>
        <source>The rule was right, and the damage was done.</source>
        <translation>规则没有错，损失却已造成。</translation>
    </message>
    <message>
        <source>MapReduce</source>
        <translation>MapReduce</translation>
    </message>
    <message>
        <source>Spark loses an executor</source>
        <translation>Spark 失去一个执行器</translation>
    </message>
    <message>
        <source>The loss ripples back through the stages.</source>
        <translation>损失沿着各阶段向上游传递。</translation>
    </message>
    <message>
        <source>Dask runs out of memory</source>
        <translation>Dask 内存耗尽</translation>
    </message>
    <message>
        <source>Ray: what dies with its owner</source>
        <translation>Ray：什么随所有者一起消失</translation>
    </message>
    <message>
        <source>Tasks start tasks, and one of the owners is lost.</source>
        <translation>任务启动任务，其中一个所有者失效了。</translation>
    </message>
    <message>
        <source>Pregel waits at the barrier</source>
        <translation>Pregel 在屏障处等待</translation>
    </message>
    <message>
        <source>Every superstep lasts as long as its heaviest partition.</source>
        <translation>每个超步的时长取决于最重的分区。</translation>
    </message>
    <message>
        <source>One job, five systems</source>
        <translation>一个作业，五种系统</translation>
    </message>
    <message>
        <source>The same PageRank under each. Who wins, and why?</source>
        <translation>同一个 PageRank 在各系统下运行。谁更快，为什么？</translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s)</source>
        <translation>
            <numerusform>%Ln 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>An all-reduce on two racks</source>
        <translation>两个机架上的全归约</translation>
    </message>
    <message>
        <source>Two algorithms tie by formula. One chokes on the uplinks.</source>
        <translation>两种算法按公式一样快，其中一种却堵在上行链路上。</translation>
    </message>
    <message>
        <source>One slow rank in a ring</source>
        <translation>环中的一个慢进程</translation>
    </message>
    <message>
        <source>Its delay spreads from neighbour to neighbour.</source>
        <translation>它的延误一个接一个地传给邻居。</translation>
    </message>
    <message>
        <source>Wait for the slow worker, or learn from stale gradients?</source>
        <translation>等慢的工作进程，还是用陈旧的梯度学习？</translation>
    </message>
    <message>
        <source>A pipeline of GPUs</source>
        <translation>GPU 流水线</translation>
    </message>
    <message>
        <source>Stages fill and drain, and all stop when a server dies.</source>
        <translation>各级先填满再排空，一台服务器失效时全部停下。</translation>
    </message>
    <message>
        <source>Ask a crowd</source>
        <translation>问问大家</translation>
    </message>
    <message>
        <source>Experts, guessers and spammers. Who is who?</source>
        <translation>有专家，有猜的，还有乱答的。谁是谁？</translation>
    </message>
    <message>
        <source>Machine and people</source>
        <translation>机器与人</translation>
    </message>
    <message>
        <source>The digits that a network is unsure of go to people, or to you.</source>
        <translation>网络拿不准的数字交给人，也可以交给你。</translation>
    </message>
    <message>
        <source>The same work on heterogeneous nodes. How much does the scheduler matter?</source>
        <translation>同样的任务，异构的节点。调度器有多重要？</translation>
    </message>
    <message>
        <source>The whole job waits for a straggler. What would help?</source>
        <translation>整个作业都在等一个掉队任务。怎么办？</translation>
    </message>
    <message>
        <source>Gossip: in each round, every informed node tells another.</source>
        <translation>Gossip 协议：每一轮，每个已知情的节点再告知另一个节点。</translation>
    </message>
    <message>
        <source>A wide workflow has a serial bottleneck.</source>
        <translation>一个很宽的工作流遇到串行瓶颈。</translation>
    </message>
    <message>
        <source>Transfers stall until the link is repaired.</source>
        <translation>链路恢复之前，传输只能等待。</translation>
    </message>
    <message>
        <source>A batch job loses a node and restarts from its checkpoint.</source>
        <translation>批处理作业失去一个节点后，从检查点恢复。</translation>
    </message>
    <message>
        <source>Speculative execution</source>
        <translation>推测执行</translation>
    </message>
    <message>
        <source>A straggler is started again elsewhere. The first attempt to finish wins.</source>
        <translation>掉队任务在别处再启动一次，以先完成的为准。</translation>
    </message>
    <message>
        <source>Workloads share the cores, and an urgent one takes priority.</source>
        <translation>多个工作负载共用核心，紧急的优先运行。</translation>
    </message>
    <message>
        <source>Backfilling: small jobs fill the gaps before a reservation.</source>
        <translation>回填：小作业填补预留之前的空闲时段。</translation>
    </message>
    <message>
        <source>Autoscaling adds nodes as jobs arrive, a little too late.</source>
        <translation>自动伸缩随作业到来增加节点，但总是稍晚一步。</translation>
    </message>
    <message>
        <source>A night on owned and rented nodes. Where does the money go?</source>
        <translation>在自有节点和租用节点上算一夜，钱花到哪里去了？</translation>
    </message>
    <message>
        <source>Its blocks are re-replicated. Did each have a replica on another rack?</source>
        <translation>其上的数据块被重新复制。每个块在别的机架上都有副本吗？</translation>
    </message>
    <message>
        <source>How often to checkpoint?</source>
        <translation>多久写一次检查点？</translation>
    </message>
    <message>
        <source>A shuffle fills the uplinks, and a straggler gets a speculative attempt.</source>
        <translation>混洗占满上行链路，掉队任务触发推测执行。</translation>
    </message>
    <message>
        <source>Root tasks run ahead, unless the scheduler queues them.</source>
        <translation>若调度器不让根任务排队，它们就会过度超前执行。</translation>
    </message>
    <message>
        <source>Synchronous or asynchronous SGD</source>
        <translation>同步还是异步 SGD</translation>
    </message>
    <message>
        <source>Data that may not leave</source>
        <translation>不能出境的数据</translation>
    </message>
    <message>
        <source>A residency rule follows the data. What does it cost?</source>
        <translation>数据驻留规则跟着数据走。代价有多大？</translation>
    </message>
    <message>
        <source>CPU, GPU and FPGA</source>
        <translation>CPU、GPU 与 FPGA</translation>
    </message>
    <message>
        <source>Which one finishes first, with copies and setup?</source>
        <translation>算上复制和配置，谁先完成？</translation>
    </message>
    <message>
        <source>Federated learning</source>
        <translation>联邦学习</translation>
    </message>
    <message>
        <source>The model travels instead of the data, and one site fails.</source>
        <translation>传输模型而不是数据，其间一个站点发生故障。</translation>
    </message>
    <message>
        <source>Session or job?</source>
        <translation>会话还是作业？</translation>
    </message>
    <message>
        <source>Queue for a quantum processor again and again, or pay to keep it.</source>
        <translation>为量子处理器反复排队，还是花钱独占它？</translation>
    </message>
    <message>
        <source>Two-phase commit blocks</source>
        <translation>两阶段提交的阻塞</translation>
    </message>
    <message>
        <source>The coordinator crashes, and nobody else may decide.</source>
        <translation>协调者崩溃了，其他节点都不能做决定。</translation>
    </message>
    <message>
        <source>Quorums and stale reads</source>
        <translation>法定人数与陈旧读</translation>
    </message>
    <message>
        <source>How many replicas must a read ask?</source>
        <translation>一次读取要问几个副本？</translation>
    </message>
    <message>
        <source>Serving a language model</source>
        <translation>语言模型推理服务</translation>
    </message>
    <message>
        <source>One GPU crashes, and a third of the fleet is gone.</source>
        <translation>一块 GPU 崩溃，三分之一的副本就停了。</translation>
    </message>
    <message>
        <source>A web service in a spike</source>
        <translation>流量高峰中的 Web 服务</translation>
    </message>
    <message>
        <source>Servers or Celery workers behind a load balancer. Which tier is the bottleneck?</source>
        <translation>负载均衡器后的服务器或 Celery 工作进程。哪个层级是瓶颈？</translation>
    </message>
</context>
<context>
    <name>Export</name>
    <message>
        <source>&apos;%1&apos; is not a length from 20 mm to 2000 mm, such as 85 mm, 3.3 in or 1920 px</source>
        <translation>“%1”不是 20 mm 至 2000 mm 之间的长度；可以写成 85 mm、3.3 in 或 1920 px</translation>
    </message>
    <message>
        <source>%1 × %2 pixels are too many; choose a lower resolution</source>
        <translation>%1 × %2 像素太多，请降低分辨率</translation>
    </message>
</context>
<context>
    <name>ExportCommands</name>
    <message>
        <source>Copied the figure “%1”.</source>
        <translation>已复制插图“%1”。</translation>
    </message>
    <message>
        <source>No figure is visible.</source>
        <translation>当前页面上没有插图。</translation>
    </message>
</context>
<context>
    <name>ExportItems</name>
    <message>
        <source>There is no run yet.</source>
        <translation>还没有运行结果。</translation>
    </message>
    <message>
        <source>This view has been closed.</source>
        <translation>这个视图已关闭。</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>窗口</translation>
    </message>
    <message>
        <source>Figures</source>
        <translation>插图</translation>
    </message>
    <message>
        <source>Screenshots</source>
        <translation>截图</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>The run</source>
        <translation>运行结果</translation>
    </message>
    <message>
        <source>The workload</source>
        <translation>工作负载</translation>
    </message>
    <message>
        <source>The platform</source>
        <translation>平台</translation>
    </message>
    <message>
        <source>The document is still loading, or cannot be read.</source>
        <translation>文档还在读取，或者无法读取。</translation>
    </message>
    <message>
        <source>The run is still in progress.</source>
        <translation>运行还在进行。</translation>
    </message>
    <message>
        <source>This table is empty.</source>
        <translation>这张表现在没有内容。</translation>
    </message>
</context>
<context>
    <name>FailureDetails</name>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>Region</source>
        <translation>区域</translation>
    </message>
    <message>
        <source>Fault domain</source>
        <translation>故障域</translation>
    </message>
    <message>
        <source>Each node</source>
        <translation>每个节点</translation>
    </message>
    <message>
        <source>Each disk</source>
        <translation>每块磁盘</translation>
    </message>
    <message>
        <source>Each rack</source>
        <translation>每个机架</translation>
    </message>
    <message>
        <source>Each region</source>
        <translation>每个区域</translation>
    </message>
    <message>
        <source>Each fault domain</source>
        <translation>每个故障域</translation>
    </message>
    <message>
        <source>What fails</source>
        <translation>故障对象</translation>
    </message>
    <message>
        <source>single nodes</source>
        <translation>单个节点</translation>
    </message>
    <message>
        <source>single disks</source>
        <translation>单块磁盘</translation>
    </message>
    <message>
        <source>whole racks</source>
        <translation>整个机架</translation>
    </message>
    <message>
        <source>whole regions</source>
        <translation>整个区域</translation>
    </message>
    <message>
        <source>fault domains</source>
        <translation>故障域</translation>
    </message>
    <message>
        <source>The names are those of %1</source>
        <translation>这些名字指 %1</translation>
    </message>
    <message>
        <source>The uptime is %1</source>
        <translation>故障间隔服从 %1</translation>
    </message>
    <message>
        <source>Distribution of the uptime</source>
        <translation>故障间隔的分布</translation>
    </message>
    <message>
        <source>The downtime is %1</source>
        <translation>修复时间服从 %1</translation>
    </message>
    <message>
        <source>Distribution of the downtime</source>
        <translation>修复时间的分布</translation>
    </message>
    <message>
        <source>Reach of a burst</source>
        <translation>连带故障的范围</translation>
    </message>
    <message>
        <source>nearby</source>
        <translation>邻近的</translation>
    </message>
    <message>
        <source>anywhere</source>
        <translation>全集群的</translation>
    </message>
    <message>
        <source>of any name</source>
        <translation>不限名字</translation>
    </message>
    <message>
        <source>any number of</source>
        <translation>任意多</translation>
    </message>
    <message>
        <source>It happens on %1</source>
        <translation>发生在 %1 上</translation>
    </message>
    <message>
        <source>any node</source>
        <translation>任意节点</translation>
    </message>
    <message>
        <source>It holds from %1 for %2</source>
        <translation>自 %1 起持续 %2</translation>
    </message>
    <message>
        <source>ever</source>
        <translation>到最后</translation>
    </message>
    <message>
        <source>no time of day</source>
        <translation>未指定钟点</translation>
    </message>
    <message>
        <source>Time of day</source>
        <translation>钟点</translation>
    </message>
    <message>
        <source>Write a time such as 02:00, Tue 02:00 or 90 s.</source>
        <translation>请写一个时刻，例如 02:00、Tue 02:00 或 90 s。</translation>
    </message>
    <message>
        <source>By the clock it begins at %1</source>
        <translation>按钟点计，开始于 %1</translation>
    </message>
    <message>
        <source>It repeats every %1</source>
        <translation>每 %1 重复</translation>
    </message>
    <message>
        <source>Time until it repeats: %1</source>
        <translation>重复周期：%1</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>At random it happens every %1 on average</source>
        <translation>平均每 %1 随机发生</translation>
    </message>
    <message>
        <source>In a burst, %1 of the others fail with it</source>
        <translation>连带故障：其他成员有 %1 随之故障</translation>
    </message>
    <message>
        <source>In a burst, %1 of the others %2 fail with it, within %3</source>
        <translation>连带故障：%2 其他成员有 %1 在 %3 内随之故障</translation>
    </message>
    <message>
        <source>Affected tasks</source>
        <translation>涉及的任务</translation>
    </message>
    <message>
        <source>Affected nodes</source>
        <translation>涉及的节点</translation>
    </message>
    <message>
        <source>Mean time between random repeats: %1</source>
        <translation>随机再次发生的平均间隔：%1</translation>
    </message>
    <message>
        <source>It hits the tasks %1</source>
        <translation>涉及任务 %1</translation>
    </message>
    <message>
        <source>It hits one task %1 times at most</source>
        <translation>每个任务至多 %1 次</translation>
    </message>
</context>
<context>
    <name>FailureWords</name>
    <message>
        <source>%1 fails every %2 on average, back after %3</source>
        <translation>%1 平均每 %2 故障一次，%3 后恢复</translation>
    </message>
    <message>
        <source>%1 fails every %2 on average and is %3 back</source>
        <translation>%1 平均每 %2 故障一次，%3 恢复</translation>
    </message>
    <message>
        <source>never</source>
        <translation>不再</translation>
    </message>
    <message>
        <source>While it is down it %1</source>
        <translation>宕机期间 %1</translation>
    </message>
    <message>
        <source>Failures during a repair</source>
        <translation>修复期间的故障</translation>
    </message>
    <message>
        <source>cannot fail</source>
        <translation>不会再故障</translation>
    </message>
    <message>
        <source>can fail again</source>
        <translation>可能再次故障</translation>
    </message>
    <message>
        <source>%1 goes down at %2, back after %3</source>
        <translation>%1 在 %2 时宕机，%3 后恢复</translation>
    </message>
    <message>
        <source>%1 goes down at %2 and is %3 back</source>
        <translation>%1 在 %2 时宕机，%3 恢复</translation>
    </message>
    <message>
        <source>%1 crashes at %2 and is %3 back</source>
        <translation>%1 在 %2 时崩溃，%3 恢复</translation>
    </message>
    <message>
        <source>%1 crashes at %2, back after %3</source>
        <translation>%1 在 %2 时崩溃，%3 后恢复</translation>
    </message>
    <message>
        <source>The disk of %1 fails at %2, back after %3</source>
        <translation>%1 的磁盘在 %2 时故障，%3 后恢复</translation>
    </message>
    <message>
        <source>The disk of %1 fails at %2 and is %3 back</source>
        <translation>%1 的磁盘在 %2 时故障，%3 恢复</translation>
    </message>
    <message>
        <source>From %2 on, %1 restart %3 at a time, each away for %4</source>
        <translation>自 %2 起滚动重启 %1，每批 %3 个，各宕机 %4</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>所有节点</translation>
    </message>
    <message>
        <source>The next begin after a gap of %1</source>
        <translation>批次之间间隔 %1</translation>
    </message>
    <message>
        <source>Spot nodes</source>
        <translation>竞价节点</translation>
    </message>
    <message>
        <source>Stated times</source>
        <translation>指定的时刻</translation>
    </message>
    <message>
        <source>no stated time</source>
        <translation>未指定的时刻</translation>
    </message>
    <message>
        <source>spot nodes removed</source>
        <translation>移除竞价节点</translation>
    </message>
    <message>
        <source>%1 is %2 times slower from %3 for %4</source>
        <translation>%1 自 %3 起速度降为 1/%2，持续 %4</translation>
    </message>
    <message>
        <source>ever</source>
        <translation>到最后</translation>
    </message>
    <message>
        <source>%1 pauses at %2 for %3</source>
        <translation>%1 在 %2 时暂停 %3</translation>
    </message>
    <message>
        <source>%1 is cut every %2 on average, back after %3</source>
        <translation>%1 平均每 %2 中断一次，%3 后恢复</translation>
    </message>
    <message>
        <source>%1 is cut every %2 on average and is %3 back</source>
        <translation>%1 平均每 %2 中断一次，%3 恢复</translation>
    </message>
    <message>
        <source>Link %1 is cut every %2 on average, back after %3</source>
        <translation>链路 %1 平均每 %2 中断一次，%3 后恢复</translation>
    </message>
    <message>
        <source>Link %1 is cut every %2 on average and is %3 back</source>
        <translation>链路 %1 平均每 %2 中断一次，%3 恢复</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>Each link</source>
        <translation>每条链路</translation>
    </message>
    <message>
        <source>Link %1 is cut at %2 and is %3 back</source>
        <translation>链路 %1 在 %2 时中断，%3 恢复</translation>
    </message>
    <message>
        <source>Link %1 is cut at %2, back after %3</source>
        <translation>链路 %1 在 %2 时中断，%3 后恢复</translation>
    </message>
    <message>
        <source>Groups</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>Name two groups or more, such as n0, n1 | n2, n3.</source>
        <translation>请至少写出两组节点，例如 n0, n1 | n2, n3。</translation>
    </message>
    <message>
        <source>both ways</source>
        <translation>双向不通</translation>
    </message>
    <message>
        <source>one way, from the first group</source>
        <translation>单向不通：第一组发不出去</translation>
    </message>
    <message>
        <source>Direction</source>
        <translation>方向</translation>
    </message>
    <message>
        <source>%1 of the tasks fail, %2</source>
        <translation>%1 的任务失败，%2</translation>
    </message>
    <message>
        <source>%1 of the attempts fail, %2</source>
        <translation>%1 的尝试失败，%2</translation>
    </message>
    <message>
        <source>Kind of error</source>
        <translation>错误的类别</translation>
    </message>
    <message>
        <source>permanently</source>
        <translation>是永久性错误</translation>
    </message>
    <message>
        <source>The error comes after %1 of the attempt</source>
        <translation>尝试进行到 %1 时出错</translation>
    </message>
    <message>
        <source>%1 of the attempts straggle; their time is multiplied by a draw from %2</source>
        <translation>%1 的尝试掉队，耗时的倍数服从 %2</translation>
    </message>
    <message>
        <source>Distribution</source>
        <translation>分布</translation>
    </message>
    <message>
        <source>Each disk silently corrupts data every %1 on average</source>
        <translation>每块磁盘平均每 %1 静默损坏一次数据</translation>
    </message>
    <message>
        <source>%1 of the results are silently corrupt</source>
        <translation>%1 的结果静默损坏</translation>
    </message>
    <message>
        <source>%1 of the transfers are silently corrupt</source>
        <translation>%1 的传输静默损坏</translation>
    </message>
    <message>
        <source>Name of the fault domain</source>
        <translation>故障域的名字</translation>
    </message>
    <message>
        <source>fault domain removed</source>
        <translation>移除故障域</translation>
    </message>
    <message>
        <source>Log of failures</source>
        <translation>故障日志</translation>
    </message>
    <message>
        <source>The service is available while %1 of the nodes are up</source>
        <translation>正常的节点数达到 %1 时服务可用</translation>
    </message>
    <message>
        <source>more than half</source>
        <translation>半数以上</translation>
    </message>
    <message>
        <source>The network splits into %1 at %2 for %3, %4</source>
        <translation>网络在 %2 时分成 %1，持续 %3，%4</translation>
    </message>
    <message>
        <source>The disk of %1 fails every %2 on average, back after %3</source>
        <translation>%1 的磁盘平均每 %2 故障一次，%3 后恢复</translation>
    </message>
    <message>
        <source>The disk of %1 fails every %2 on average and is %3 back</source>
        <translation>%1 的磁盘平均每 %2 故障一次，%3 恢复</translation>
    </message>
    <message>
        <source>* stands for all other nodes.</source>
        <translation>* 代表其余所有节点。</translation>
    </message>
    <message>
        <source>Of the messages from %1 to %2, %3 are lost and %4 arrive twice; all are delayed by %5 plus up to %6. This holds from %7 for %8 and for %9 messages</source>
        <translation>%1 发给 %2 的消息中，%3 丢失，%4 重复；全部延迟 %5，另加至多 %6。自 %7 起持续 %8，影响 %9 条消息</translation>
    </message>
    <message>
        <source>Sender</source>
        <translation>发送方</translation>
    </message>
    <message>
        <source>anyone</source>
        <translation>任何进程</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>接收方</translation>
    </message>
    <message>
        <source>all</source>
        <translation>每一</translation>
    </message>
    <message>
        <source>A stalled transfer is given up after %1</source>
        <translation>传输停滞 %1 后放弃</translation>
    </message>
    <message>
        <source>Affected nodes</source>
        <translation>涉及的节点</translation>
    </message>
    <message>
        <source>Spot nodes %1 are each reclaimed every %2 on average, with %3 notice, and return after %4.</source>
        <translation>竞价节点 %1 平均每隔 %2 被收回一次，提前 %3 通知，%4 后恢复。</translation>
    </message>
    <message>
        <source>All of them are reclaimed at %1</source>
        <translation>在 %1 全部收回</translation>
    </message>
    <message>
        <source>transiently</source>
        <translation>各自随机发生</translation>
    </message>
    <message>
        <source>The failures in the table %1 are replayed</source>
        <translation>重演表格 %1 中的故障</translation>
    </message>
    <message>
        <source>%1 share their fate, as the fault domain %2</source>
        <translation>%1 共命运，构成故障域 %2</translation>
    </message>
    <message>
        <source>Only messages of the type %1</source>
        <translation>仅限类别为 %1 的消息</translation>
    </message>
    <message>
        <source>Type of message</source>
        <translation>消息类别</translation>
    </message>
    <message>
        <source>any type</source>
        <translation>任意类别</translation>
    </message>
    <message>
        <source>They are held until %1</source>
        <translation>它们被扣留到 %1</translation>
    </message>
</context>
<context>
    <name>FaultMarks</name>
    <message>
        <source>%1 fail at %2</source>
        <translation>%1 在 %2 时故障</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>%1 crashes at %2</source>
        <translation>%1 在 %2 时崩溃</translation>
    </message>
    <message>
        <source>the disk of %1 fails at %2</source>
        <translation>%1 的磁盘在 %2 时故障</translation>
    </message>
    <message>
        <source>%1 fails at %2</source>
        <translation>%1 在 %2 时故障</translation>
    </message>
    <message>
        <source>%1 restarts at %2</source>
        <translation>%1 在 %2 时重启</translation>
    </message>
    <message>
        <source>%1 pauses at %2</source>
        <translation>%1 在 %2 时暂停</translation>
    </message>
    <message>
        <source>%1 slows down at %2</source>
        <translation>%1 在 %2 时变慢</translation>
    </message>
    <message>
        <source>link %1 is cut at %2</source>
        <translation>链路 %1 在 %2 时中断</translation>
    </message>
    <message>
        <source>%1 is reclaimed at %2</source>
        <translation>%1 在 %2 被回收</translation>
    </message>
</context>
<context>
    <name>FieldWords</name>
    <message>
        <source>Write a time, such as 20 ms, 30 min or 3 days.</source>
        <translation>请输入时间，例如 20 ms、30 分钟或 3 天。</translation>
    </message>
    <message>
        <source>Write a size, such as 64 MB or 2 GiB.</source>
        <translation>请输入数据量，例如 64 MB 或 2 GiB。</translation>
    </message>
    <message>
        <source>Write a bandwidth, such as 10 Gbit/s or 125 MB/s.</source>
        <translation>请输入带宽，例如 10 Gbit/s 或 125 MB/s。</translation>
    </message>
    <message>
        <source>Write a speed, such as 2 Gflop/s.</source>
        <translation>请输入速度，例如 2 Gflop/s。</translation>
    </message>
    <message>
        <source>Write an amount of work, such as 5 Gflop.</source>
        <translation>请输入计算量，例如 5 Gflop。</translation>
    </message>
    <message>
        <source>Write a number, such as 4 or 1.5.</source>
        <translation>请输入一个数，例如 4 或 1.5。</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message numerus="yes">
        <source>%n year(s)</source>
        <translation>
            <numerusform>%n 年</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n 天</numerusform>
        </translation>
    </message>
    <message>
        <source>Write a percentage, such as 95 %.</source>
        <translation>请输入百分比，例如 95%。</translation>
    </message>
    <message>
        <source>Write a whole number.</source>
        <translation>请输入整数。</translation>
    </message>
    <message>
        <source>It must be more than 0.</source>
        <translation>必须大于 0。</translation>
    </message>
    <message>
        <source>It must be at least %1.</source>
        <translation>不能小于 %1。</translation>
    </message>
    <message>
        <source>It must be at most %1.</source>
        <translation>不能大于 %1。</translation>
    </message>
</context>
<context>
    <name>FigureMessages</name>
    <message>
        <source>The text is too large for a figure of this width.</source>
        <translation>对这个宽度的插图来说，字号太大。</translation>
    </message>
    <message>
        <source>The text is too small for a figure of this size.</source>
        <translation>对这个尺寸的插图来说，字号太小。</translation>
    </message>
    <message>
        <source>This figure has nothing to show now.</source>
        <translation>这幅插图目前没有内容。</translation>
    </message>
</context>
<context>
    <name>FileFilters</name>
    <message>
        <source>All files</source>
        <translation>所有文件</translation>
    </message>
    <message>
        <source>SimGrid platforms</source>
        <translation>SimGrid 平台</translation>
    </message>
    <message>
        <source>Nodes from Slurm&apos;s scontrol or sinfo</source>
        <translation>Slurm 的 scontrol 或 sinfo 输出的节点</translation>
    </message>
    <message>
        <source>Clusterloom platforms</source>
        <translation>Clusterloom 平台</translation>
    </message>
    <message>
        <source>Logs in the Standard Workload Format</source>
        <translation>标准工作负载格式（SWF）的作业日志</translation>
    </message>
    <message>
        <source>Slurm sacct, Nextflow traces and tables of jobs</source>
        <translation>Slurm sacct、Nextflow 跟踪文件和作业表</translation>
    </message>
    <message>
        <source>Batsim workloads</source>
        <translation>Batsim 工作负载</translation>
    </message>
    <message>
        <source>Alibaba batch tasks</source>
        <translation>阿里巴巴批处理任务</translation>
    </message>
    <message>
        <source>Spark event logs</source>
        <translation>Spark 事件日志</translation>
    </message>
    <message>
        <source>Dask task streams and Chrome traces</source>
        <translation>Dask 任务流和 Chrome 跟踪文件</translation>
    </message>
    <message>
        <source>Everything that can be opened</source>
        <translation>所有可以打开的文件</translation>
    </message>
    <message>
        <source>Scenarios</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Saved runs</source>
        <translation>运行记录</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Spreadsheets of tasks</source>
        <translation>任务电子表格</translation>
    </message>
    <message>
        <source>WfFormat workflows</source>
        <translation>WfFormat 工作流</translation>
    </message>
    <message>
        <source>Pegasus workflows</source>
        <translation>Pegasus 工作流</translation>
    </message>
    <message>
        <source>Argo workflows</source>
        <translation>Argo 工作流</translation>
    </message>
    <message>
        <source>Task graphs in DOT</source>
        <translation>DOT 任务图</translation>
    </message>
    <message>
        <source>Task graphs in GraphML</source>
        <translation>GraphML 任务图</translation>
    </message>
    <message>
        <source>Standard Task Graphs</source>
        <translation>标准任务图（STG）</translation>
    </message>
    <message>
        <source>Workflows of the Cloud Workflow Simulator</source>
        <translation>Cloud Workflow Simulator 工作流</translation>
    </message>
    <message>
        <source>Edge lists and other graphs of vertices</source>
        <translation>边列表及其他顶点图</translation>
    </message>
    <message>
        <source>Task lists</source>
        <translation>任务列表</translation>
    </message>
    <message>
        <source>Schedulers&apos; scripts</source>
        <translation>调度器脚本</translation>
    </message>
    <message>
        <source>Platforms</source>
        <translation>平台</translation>
    </message>
    <message>
        <source>Programs of MPI ranks</source>
        <translation>MPI 进程的程序</translation>
    </message>
    <message>
        <source>Traces of MPI ranks (SimGrid, OTF2)</source>
        <translation>MPI 跟踪文件（SimGrid、OTF2）</translation>
    </message>
    <message>
        <source>Recorded builds and tests</source>
        <translation>编译和测试的记录</translation>
    </message>
    <message>
        <source>Label sets</source>
        <translation>标注数据集</translation>
    </message>
    <message>
        <source>ONNX models</source>
        <translation>ONNX 模型</translation>
    </message>
    <message>
        <source>Mermaid flowcharts</source>
        <translation>Mermaid 流程图</translation>
    </message>
</context>
<context>
    <name>FrontierScene</name>
    <message>
        <source>message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>label</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>hops</source>
        <translation>跳数</translation>
    </message>
    <message>
        <source>distance</source>
        <translation>距离</translation>
    </message>
    <message>
        <source>rank</source>
        <translation>排名值</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>not reached</source>
        <translation>未到达</translation>
    </message>
    <message>
        <source>halted</source>
        <translation>已休眠</translation>
    </message>
    <message>
        <source>active</source>
        <translation>活跃</translation>
    </message>
    <message>
        <source>sending</source>
        <translation>正在发送</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>After superstep %L1</source>
        <translation>超步 %L1 之后</translation>
    </message>
    <message>
        <source>Superstep %L1, again</source>
        <translation>超步 %L1（重做）</translation>
    </message>
    <message>
        <source>Superstep %L1</source>
        <translation>超步 %L1</translation>
    </message>
    <message>
        <source>vertices</source>
        <translation>顶点</translation>
    </message>
    <message>
        <source>edges</source>
        <translation>边</translation>
    </message>
    <message>
        <source>messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>a sample of %L1 of the %L2 vertices</source>
        <translation>%L2 个顶点中抽样的 %L1 个</translation>
    </message>
    <message>
        <source>a sample of %L1 of the %L2 edges</source>
        <translation>%L2 条边中抽样的 %L1 条</translation>
    </message>
    <message>
        <source>colour: label</source>
        <translation>颜色：标签</translation>
    </message>
    <message>
        <source>partition mod %1</source>
        <translation>分区号 mod %1</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>分区</translation>
    </message>
</context>
<context>
    <name>GraphViewport</name>
    <message>
        <source>showing %L1 of %L2 edges</source>
        <translation>共 %L2 条边，显示 %L1 条</translation>
    </message>
</context>
<context>
    <name>HelpDialogs</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>On the canvas</source>
        <translation>在画布上</translation>
    </message>
    <message>
        <source>Zoom and pan</source>
        <translation>缩放与平移</translation>
    </message>
    <message>
        <source>Predecessor, successor</source>
        <translation>前驱、后继</translation>
    </message>
    <message>
        <source>Walk the graph</source>
        <translation>在图中移动</translation>
    </message>
    <message>
        <source>Previous and next item, open it, go back</source>
        <translation>上一项、下一项、打开、返回</translation>
    </message>
    <message>
        <source>Show as a table</source>
        <translation>以表格显示</translation>
    </message>
    <message>
        <source>Begin and end an interval</source>
        <translation>设定时段的起点和终点</translation>
    </message>
    <message>
        <source>Add, connect, copy, delete</source>
        <translation>添加、连接、复制、删除</translation>
    </message>
    <message>
        <source>Save and run</source>
        <translation>保存并运行</translation>
    </message>
    <message>
        <source>About Clusterloom</source>
        <translation>关于 Clusterloom</translation>
    </message>
    <message>
        <source>One scenario, three answers: the formula, a simulation of the cluster, and a real run on this machine&apos;s threads.&lt;br&gt;&lt;br&gt;Free software under the GNU General Public License, version 3 or later.</source>
        <translation>一个场景，三种答案：公式、集群仿真，以及在本机线程上的实际运行。&lt;br&gt;&lt;br&gt;本软件是自由软件，遵循 GNU 通用公共许可证第 3 版或更高版本。</translation>
    </message>
    <message>
        <source>Context menu, with more shortcuts</source>
        <translation>打开菜单（内有更多快捷键）</translation>
    </message>
    <message>
        <source>In the script editor</source>
        <translation>在脚本编辑器中</translation>
    </message>
    <message>
        <source>Next link of the cluster, break, repair</source>
        <translation>集群的下一条链路、注入故障、修复</translation>
    </message>
</context>
<context>
    <name>ImageAnswers</name>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Predicted class</source>
        <translation>预测类别</translation>
    </message>
    <message>
        <source>Confidence</source>
        <translation>置信度</translation>
    </message>
    <message>
        <source>True class</source>
        <translation>真实类别</translation>
    </message>
    <message>
        <source>Label of each image</source>
        <translation>每张图像的标签</translation>
    </message>
    <message>
        <source>No image has been classified yet.</source>
        <translation>还没有分类任何图像。</translation>
    </message>
</context>
<context>
    <name>ImportText</name>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Assumed</source>
        <translation>假设</translation>
    </message>
    <message>
        <source>Dropped</source>
        <translation>舍弃</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 条</translation>
    </message>
    <message numerus="yes">
        <source>%n task(s)</source>
        <translation>
            <numerusform>%n 个任务</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n dependency(ies)</source>
        <translation>
            <numerusform>%n 个依赖</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n data object(s)</source>
        <translation>
            <numerusform>%n 个数据对象</numerusform>
        </translation>
    </message>
    <message>
        <source>recorded makespan %1</source>
        <translation>记录的完工时间为 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n recorded machine(s)</source>
        <translation>
            <numerusform>记录了 %n 个节点</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>JobRows</name>
    <message>
        <source>in queue</source>
        <translation>排队中</translation>
    </message>
    <message>
        <source>selected</source>
        <translation>选中</translation>
    </message>
    <message>
        <source>estimate</source>
        <translation>申请时长</translation>
    </message>
    <message>
        <source>waits %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>runs %1</source>
        <translation>运行 %1</translation>
    </message>
    <message>
        <source>%1 of its estimate left</source>
        <translation>申请时长还剩 %1</translation>
    </message>
    <message>
        <source>deadline</source>
        <translation>截止时间</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>最多 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln job(s) waiting at %1</source>
        <translation>
            <numerusform>%1 有 %Ln 个作业在等待</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>JobTraits</name>
    <message>
        <source>The system %1 divides this job into tasks. Change the job by its parameters or as text; under a scheduler its tasks can be edited.</source>
        <translation>系统 %1 把这个作业划分为任务。请通过参数或文本修改作业；改用调度器后可以编辑它的任务。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln task(s)</source>
        <translation>
            <numerusform>%Ln 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>Number of tasks</source>
        <translation>任务数</translation>
    </message>
    <message>
        <source>Click a task to see why it runs where it does.</source>
        <translation>点击任务，查看它为什么在那里运行。</translation>
    </message>
    <message>
        <source>The system has recorded no decision about this task.</source>
        <translation>系统没有记录关于此任务的决策。</translation>
    </message>
    <message>
        <source>No scheduler can run this job, so tick another workflow.</source>
        <translation>调度器无法运行这个作业，请勾选其他工作流。</translation>
    </message>
</context>
<context>
    <name>JobWords</name>
    <message>
        <source>d MMM</source>
        <extracomment>A format of QDate: the day of the month, then the month.</extracomment>
        <translation>M&apos;月&apos;d&apos;日&apos;</translation>
    </message>
    <message>
        <source>%1 d %2</source>
        <translation>%1 天 %2</translation>
    </message>
    <message>
        <source>%1 in week %2</source>
        <translation>第 %2 周%1</translation>
    </message>
    <message>
        <source>%1 held back for %2 until %3</source>
        <translation>为 %2 预留 %1，直到 %3</translation>
    </message>
    <message>
        <source>%1 cores</source>
        <translation>%1 个核心</translation>
    </message>
</context>
<context>
    <name>LabelFigures</name>
    <message>
        <source>%1 cannot be studied.</source>
        <translation>无法分析 %1。</translation>
    </message>
    <message>
        <source>Open a table of who said what.</source>
        <translation>请打开一张记录谁答了什么的表。</translation>
    </message>
    <message>
        <source>The answers of a crowd&apos;s run can be studied here, too.</source>
        <translation>众包运行中的回答也可以在这里分析。</translation>
    </message>
    <message>
        <source>Studying the answers…</source>
        <translation>正在分析回答…</translation>
    </message>
    <message>
        <source>the heat map has the first %1 workers</source>
        <translation>热力图只有前 %1 名标注员</translation>
    </message>
    <message>
        <source>only the first %1 classes have columns</source>
        <translation>只列出前 %1 个类别</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>Dotted: forecast. Bands hold 90 % of the draws.</source>
        <translation>虚线是预测；色带包含 90% 的抽样。</translation>
    </message>
    <message>
        <source>Who is good at what</source>
        <translation>谁擅长什么</translation>
    </message>
    <message>
        <source>Share of right answers.</source>
        <translation>格中是正确率。</translation>
    </message>
    <message>
        <source>Worker</source>
        <translation>标注员</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>类别</translation>
    </message>
    <message>
        <source>Right</source>
        <translation>正确率</translation>
    </message>
    <message>
        <source>all</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>%1 of %2 answers right</source>
        <translation>%2 个回答，正确率 %1</translation>
    </message>
    <message>
        <source>What %1 confuses</source>
        <translation>%1 混淆了什么</translation>
    </message>
    <message>
        <source>What all workers confuse</source>
        <translation>全体标注员混淆了什么</translation>
    </message>
    <message>
        <source>Share</source>
        <translation>占比</translation>
    </message>
    <message>
        <source>The current run</source>
        <translation>当前显示的运行</translation>
    </message>
    <message>
        <source>Forecast for more answers</source>
        <translation>增加回答后的预测</translation>
    </message>
    <message>
        <source>Computing…</source>
        <translation>正在计算…</translation>
    </message>
    <message>
        <source>answers per item</source>
        <translation>每道题的回答数</translation>
    </message>
    <message>
        <source>Estimated without ground truth, so it is optimistic.</source>
        <translation>没有真值，估计偏乐观。</translation>
    </message>
    <message>
        <source>The true class is %1; the answer was %2 in %3 cases</source>
        <translation>实际是 %1，答成 %2 的有 %3 次</translation>
    </message>
    <message>
        <source>Actual class</source>
        <translation>实际是</translation>
    </message>
    <message>
        <source>Given answer</source>
        <translation>所给回答</translation>
    </message>
</context>
<context>
    <name>LessonCard</name>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>✓ done</source>
        <translation>✓ 已学完</translation>
    </message>
    <message>
        <source>step %1 of %2</source>
        <translation>第 %1 步，共 %2 步</translation>
    </message>
    <message>
        <source>▶ Continue</source>
        <translation>▶ 继续</translation>
    </message>
</context>
<context>
    <name>ManualViewer</name>
    <message>
        <source>The file %1 is not installed.</source>
        <translation>未安装文件 %1。</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>Search the manual</source>
        <translation>搜索手册</translation>
    </message>
    <message>
        <source>Pages and search results</source>
        <translation>页面和搜索结果</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Glossary</source>
        <translation>术语表</translation>
    </message>
    <message>
        <source>No results.</source>
        <translation>没有结果。</translation>
    </message>
    <message>
        <source>Tutorials</source>
        <translation>教程</translation>
    </message>
    <message>
        <source>How-to guides</source>
        <translation>操作指南</translation>
    </message>
    <message>
        <source>Explanations</source>
        <translation>原理说明</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>参考</translation>
    </message>
</context>
<context>
    <name>MessageFate</name>
    <message>
        <source>this message had been lost</source>
        <translation>这条消息丢失了</translation>
    </message>
    <message>
        <source>a message to %1 is lost</source>
        <translation>发给 %1 的一条消息丢失</translation>
    </message>
    <message>
        <source>this message had arrived</source>
        <translation>这条消息到达了</translation>
    </message>
    <message>
        <source>a message to %1 arrives</source>
        <translation>发给 %1 的一条消息到达</translation>
    </message>
    <message>
        <source>the network had not been cut</source>
        <translation>网络没有分区</translation>
    </message>
    <message>
        <source>the network is not cut</source>
        <translation>网络不分区</translation>
    </message>
    <message>
        <source>%1 had not crashed</source>
        <translation>%1 没有崩溃</translation>
    </message>
    <message>
        <source>%1 does not crash</source>
        <translation>%1 不崩溃</translation>
    </message>
</context>
<context>
    <name>MomentSentence</name>
    <message>
        <source>%1 of them</source>
        <translation>%1 个</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>There is no leader.</source>
        <translation>没有领导者。</translation>
    </message>
    <message>
        <source>There is no leader. Candidates: %1.</source>
        <translation>没有领导者。候选人：%1。</translation>
    </message>
    <message>
        <source>%1 is the leader in term %2.</source>
        <translation>%1 是第 %2 任期的领导者。</translation>
    </message>
    <message>
        <source>%1 still acts as the leader of term %2.</source>
        <translation>%1 仍以为自己是领导者（第 %2 任期）。</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Down: %1.</source>
        <translation>%1 宕机。</translation>
    </message>
    <message>
        <source>A failure is suspected by %1.</source>
        <translation>%1 怀疑有节点出了故障。</translation>
    </message>
    <message>
        <source>A node is taken for dead by %1.</source>
        <translation>%1 认定有节点已宕机。</translation>
    </message>
</context>
<context>
    <name>MonitoringWords</name>
    <message>
        <source>alerting rule removed</source>
        <translation>移除告警规则</translation>
    </message>
    <message>
        <source>Conditions are written in PromQL.</source>
        <translation>条件用 PromQL 书写。</translation>
    </message>
    <message>
        <source>Add a rule</source>
        <translation>添加规则</translation>
    </message>
    <message>
        <source>The cluster is %1</source>
        <translation>集群 %1</translation>
    </message>
    <message>
        <source>Monitoring</source>
        <translation>监控</translation>
    </message>
    <message>
        <source>not monitored</source>
        <translation>不受监控</translation>
    </message>
    <message>
        <source>monitored</source>
        <translation>受监控</translation>
    </message>
    <message>
        <source>Its series are scraped every %1</source>
        <translation>每 %1 采集一次时间序列</translation>
    </message>
    <message>
        <source>Rules are evaluated every %1</source>
        <translation>每 %1 评估一次规则</translation>
    </message>
    <message>
        <source>Rules are evaluated %1</source>
        <translation>%1 评估规则</translation>
    </message>
    <message>
        <source>at every scrape</source>
        <translation>每次采集时</translation>
    </message>
    <message>
        <source>The monitor runs on %1</source>
        <translation>监控器运行在 %1</translation>
    </message>
    <message>
        <source>Node of the monitor</source>
        <translation>监控器所在的节点</translation>
    </message>
    <message>
        <source>no node</source>
        <translation>集群之外</translation>
    </message>
    <message>
        <source>Rates are %1</source>
        <translation>速率 %1</translation>
    </message>
    <message>
        <source>Extrapolation</source>
        <translation>外推</translation>
    </message>
    <message>
        <source>anchored at samples</source>
        <translation>以采样点为准</translation>
    </message>
    <message>
        <source>extrapolated, as in Prometheus</source>
        <translation>像 Prometheus 那样外推</translation>
    </message>
    <message>
        <source>The buckets of histograms end at %1</source>
        <translation>直方图各桶的上界为 %1</translation>
    </message>
    <message>
        <source>Buckets</source>
        <translation>桶</translation>
    </message>
    <message>
        <source>Condition</source>
        <translation>条件</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>动作</translation>
    </message>
    <message>
        <source>Write one or more of %1, such as scale[by=2].</source>
        <translation>请写 %1 中的一个或几个，例如 scale[by=2]。</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Labels</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>Write labels such as team=storage, site=eu.</source>
        <translation>请这样写标签：team=storage, site=eu。</translation>
    </message>
    <message>
        <source>Its severity is %1</source>
        <translation>严重程度为 %1</translation>
    </message>
    <message>
        <source>Severity</source>
        <translation>严重程度</translation>
    </message>
    <message>
        <source>It is meant to detect %1</source>
        <translation>用来发现 %1</translation>
    </message>
    <message>
        <source>What it should detect</source>
        <translation>应当发现的情况</translation>
    </message>
    <message>
        <source>what it reads</source>
        <translation>它读取的情况</translation>
    </message>
    <message>
        <source>%1 fires when %2 for %3; then %4</source>
        <translation>%1 在 %2 持续 %3 后触发，然后执行 %4</translation>
    </message>
    <message>
        <source>Name of the rule</source>
        <translation>规则的名字</translation>
    </message>
    <message>
        <source>A rule</source>
        <translation>一条规则</translation>
    </message>
    <message>
        <source>It keeps firing for %1</source>
        <translation>条件消失后继续告警 %1</translation>
    </message>
    <message>
        <source>It clears at %1</source>
        <translation>回到 %1 时解除</translation>
    </message>
    <message>
        <source>its threshold</source>
        <translation>触发阈值</translation>
    </message>
    <message>
        <source>Its labels are %1</source>
        <translation>标签为 %1</translation>
    </message>
    <message>
        <source>Its summary is %1</source>
        <translation>摘要为 %1</translation>
    </message>
    <message>
        <source>Summary of the alert</source>
        <translation>告警摘要</translation>
    </message>
    <message>
        <source>At a burn rate of %1 over both %2 and %3: %4</source>
        <translation>%2 和 %3 内的消耗速率都超过 %1 时：%4</translation>
    </message>
    <message>
        <source>a twelfth of that</source>
        <translation>其十二分之一</translation>
    </message>
    <message>
        <source>It must hold for %1</source>
        <translation>须持续 %1</translation>
    </message>
    <message>
        <source>those of the SRE workbook</source>
        <translation>SRE 工作手册的三条</translation>
    </message>
    <message>
        <source>its own</source>
        <translation>自定义的</translation>
    </message>
    <message>
        <source>Burn-rate alerts</source>
        <translation>消耗速率告警</translation>
    </message>
    <message>
        <source>Its alerts are %1</source>
        <translation>告警采用 %1</translation>
    </message>
    <message>
        <source>A task is bad if it takes longer than %1</source>
        <translation>任务用时的合格上限为 %1</translation>
    </message>
    <message>
        <source>any time</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>It counts the tasks of %1</source>
        <translation>统计 %1 的任务</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>工作负载</translation>
    </message>
    <message>
        <source>all workloads</source>
        <translation>所有工作负载</translation>
    </message>
    <message>
        <source>Bad events are %1 out of %2</source>
        <translation>异常事件是 %2 中的 %1</translation>
    </message>
    <message>
        <source>Bad events</source>
        <translation>异常事件</translation>
    </message>
    <message>
        <source>the attempts that fail</source>
        <translation>失败的尝试</translation>
    </message>
    <message>
        <source>All events</source>
        <translation>全部事件</translation>
    </message>
    <message>
        <source>all attempts</source>
        <translation>全部尝试</translation>
    </message>
    <message>
        <source>The series %1 is %2</source>
        <translation>序列 %1 等于 %2</translation>
    </message>
    <message>
        <source>Name of the series</source>
        <translation>序列的名字</translation>
    </message>
    <message>
        <source>Expression</source>
        <translation>表达式</translation>
    </message>
    <message>
        <source>are left out</source>
        <translation>不生效</translation>
    </message>
    <message>
        <source>are in force</source>
        <translation>生效</translation>
    </message>
    <message>
        <source>Default rules</source>
        <translation>默认规则</translation>
    </message>
    <message>
        <source>The default rules %1</source>
        <translation>默认规则 %1</translation>
    </message>
    <message>
        <source>Alerts are grouped by %1</source>
        <translation>告警分组依据：%1</translation>
    </message>
    <message>
        <source>no label</source>
        <translation>不看标签</translation>
    </message>
    <message>
        <source>inhibition removed</source>
        <translation>移除抑制规则</translation>
    </message>
    <message>
        <source>silence removed</source>
        <translation>移除静默规则</translation>
    </message>
    <message>
        <source>%1 is silenced from %2 for %3</source>
        <translation>%1 自 %2 起静默，持续 %3</translation>
    </message>
    <message>
        <source>ever</source>
        <translation>到最后</translation>
    </message>
    <message>
        <source>Add an inhibition</source>
        <translation>添加抑制规则</translation>
    </message>
    <message>
        <source>Add a silence</source>
        <translation>添加静默规则</translation>
    </message>
    <message>
        <source>SLO removed</source>
        <translation>删除 SLO</translation>
    </message>
    <message>
        <source>recording rule removed</source>
        <translation>删除记录规则</translation>
    </message>
    <message>
        <source>Add an SLO</source>
        <translation>添加 SLO</translation>
    </message>
    <message>
        <source>Add a recording rule</source>
        <translation>添加记录规则</translation>
    </message>
    <message>
        <source>the default bounds</source>
        <translation>默认边界</translation>
    </message>
    <message>
        <source>the default</source>
        <translation>默认值</translation>
    </message>
    <message>
        <source>The SLO %1 requires %2 good events over %3</source>
        <translation>SLO %1 要求 %3 内有 %2 的事件正常</translation>
    </message>
    <message>
        <source>Name of the SLO</source>
        <translation>SLO 名称</translation>
    </message>
    <message>
        <source>A service level objective (SLO)</source>
        <translation>服务等级目标（SLO）</translation>
    </message>
    <message>
        <source>A notification is sent %1 after the first alert of a group</source>
        <translation>一组中的首个告警出现 %1 后发出通知</translation>
    </message>
    <message>
        <source>Changes in a group are sent every %1</source>
        <translation>同组的新情况每 %1 通知一次</translation>
    </message>
    <message>
        <source>An unchanged notification is repeated after %1</source>
        <translation>没有变化时，%1 后再次通知</translation>
    </message>
    <message>
        <source>While %1 fires, %2 is inhibited if both have the same %3</source>
        <translation>%1 告警期间抑制 %2，须相同的标签：%3</translation>
    </message>
    <message>
        <source>Inhibiting alerts</source>
        <translation>起抑制作用的告警</translation>
    </message>
    <message>
        <source>Inhibited alerts</source>
        <translation>被抑制的告警</translation>
    </message>
</context>
<context>
    <name>Navigator</name>
    <message>
        <source>This view has not been built yet.</source>
        <translation>这个视图还没有编译好。</translation>
    </message>
</context>
<context>
    <name>NodeRows</name>
    <message numerus="yes">
        <source>%Ln node(s)</source>
        <translation>
            <numerusform>%Ln 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>no rack</source>
        <translation>无机架</translation>
    </message>
    <message>
        <source>%1 grouped by rack; height: share of busy cores</source>
        <translation>%1，按机架分组；高度表示忙碌核心的比例</translation>
    </message>
    <message>
        <source>%1 in groups; height: share of busy cores</source>
        <translation>%1，分组显示；高度表示忙碌核心的比例</translation>
    </message>
    <message>
        <source>baseline only</source>
        <translation>仅基线</translation>
    </message>
    <message>
        <source>%L1 cores</source>
        <translation>%L1 个核心</translation>
    </message>
    <message>
        <source>slow link</source>
        <translation>慢速链路</translation>
    </message>
</context>
<context>
    <name>NoteRows</name>
    <message>
        <source>scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>added</source>
        <translation>加入时刻</translation>
    </message>
    <message>
        <source>The scheduler went down with %1.</source>
        <translation>调度器随 %1 一起宕机。</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 到 %2</translation>
    </message>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1（位于 %2）</translation>
    </message>
</context>
<context>
    <name>OperationWords</name>
    <message>
        <source>as the log says</source>
        <translation>以日志为准</translation>
    </message>
    <message>
        <source>Beginning</source>
        <translation>开始时刻</translation>
    </message>
    <message>
        <source>Write a time such as 2026-03-02 22:00 or Fri 22:00.</source>
        <translation>请写一个时刻，例如 2026-03-02 22:00 或 Fri 22:00。</translation>
    </message>
    <message>
        <source>The scenario begins %1</source>
        <translation>场景的开始时刻：%1</translation>
    </message>
    <message>
        <source>Queue %1 has priority %2 and admits jobs of up to %3 and %4 cores. It runs %5 jobs on %6 cores at once.</source>
        <translation>队列 %1 的优先级为 %2，接收最长 %3、最多 %4 个核心的作业。同时最多运行 %5 个作业，占用 %6 个核心。</translation>
    </message>
    <message>
        <source>Name of the queue</source>
        <translation>队列名称</translation>
    </message>
    <message>
        <source>any time</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>any number of</source>
        <translation>任意多</translation>
    </message>
    <message>
        <source>queue removed</source>
        <translation>移除队列</translation>
    </message>
    <message>
        <source>Name of the user</source>
        <translation>用户名</translation>
    </message>
    <message>
        <source>user removed</source>
        <translation>移除用户</translation>
    </message>
    <message>
        <source>The pool of the nodes %1 keeps from %2 to %3 up and has priority %4. Start-up: %5.</source>
        <translation>节点池 %1 开机的节点最少 %2，最多 %3，优先级为 %4。启动时间：%5。</translation>
    </message>
    <message>
        <source>Nodes of the pool</source>
        <translation>节点池的节点</translation>
    </message>
    <message>
        <source>all of them</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>as above</source>
        <translation>同上</translation>
    </message>
    <message>
        <source>pool removed</source>
        <translation>移除节点池</translation>
    </message>
    <message>
        <source>Autoscaler</source>
        <translation>自动伸缩器</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>The autoscaler is %1</source>
        <translation>自动伸缩器：%1</translation>
    </message>
    <message>
        <source>Of the nodes %1 it keeps from %2 to %3 up.</source>
        <translation>在节点 %1 中，开机的最少 %2，最多 %3。</translation>
    </message>
    <message>
        <source>A node takes %1 to start.</source>
        <translation>节点启动需要 %1。</translation>
    </message>
    <message>
        <source>Prices: %1</source>
        <translation>价格：%1</translation>
    </message>
    <message>
        <source>Prices</source>
        <translation>价格</translation>
    </message>
    <message>
        <source>Power and carbon: %1</source>
        <translation>功耗与碳排放：%1</translation>
    </message>
    <message>
        <source>Power</source>
        <translation>功率</translation>
    </message>
    <message>
        <source>as written in the scenario</source>
        <translation>如场景中所写</translation>
    </message>
    <message>
        <source>Write a name.</source>
        <translation>请写一个名称。</translation>
    </message>
    <message>
        <source>User %1 has a share of %2 and runs %3 jobs on %4 cores and %5 GPUs at once.</source>
        <translation>用户 %1 的份额为 %2，可同时运行 %3 个作业，使用 %4 个核心和 %5 个 GPU。</translation>
    </message>
    <message>
        <source>Account %1 runs %2 jobs on %3 cores and %4 GPUs at once.</source>
        <translation>账户 %1 可同时运行 %2 个作业，使用 %3 个核心和 %4 个 GPU。</translation>
    </message>
    <message>
        <source>Name of the account</source>
        <translation>账户名称</translation>
    </message>
    <message>
        <source>account removed</source>
        <translation>已删除账户</translation>
    </message>
    <message>
        <source>Name of the QOS</source>
        <translation>QOS 名称</translation>
    </message>
    <message>
        <source>QOS removed</source>
        <translation>已删除 QOS</translation>
    </message>
    <message>
        <source>QOS %1 runs %2 jobs on %3 cores and %4 GPUs at once, and each user in it %5 jobs on %6 cores and %7 GPUs.</source>
        <translation>QOS %1 可同时运行 %2 个作业，使用 %3 个核心和 %4 个 GPU；其中每个用户可同时运行 %5 个作业，使用 %6 个核心和 %7 个 GPU。</translation>
    </message>
</context>
<context>
    <name>OverwriteGuard</name>
    <message>
        <source>%1 is open in this window, and would be lost.</source>
        <translation>%1 正在此窗口中打开，写入会使它丢失。</translation>
    </message>
    <message>
        <source>%1 is the workload of this scenario or of one of its runs, and would be lost.</source>
        <translation>%1 是此场景或其某次运行的工作负载，写入会使它丢失。</translation>
    </message>
    <message>
        <source>%1 is the platform of this scenario or of one of its runs, and would be lost.</source>
        <translation>%1 是此场景或其某次运行的平台，写入会使它丢失。</translation>
    </message>
    <message>
        <source>%1 is a profile of the platform, and would be lost.</source>
        <translation>%1 是平台的变化曲线文件，写入会使它丢失。</translation>
    </message>
    <message>
        <source>%1 is the scheduler of this scenario or of one of its runs, and would be lost.</source>
        <translation>%1 是此场景或其某次运行的调度器，写入会使它丢失。</translation>
    </message>
    <message>
        <source>%1 is one of the images that real runs read, and would be lost.</source>
        <translation>%1 是实际运行要读取的图像，写入会使它丢失。</translation>
    </message>
    <message>
        <source>%1 belongs to the kernel of real runs, and would be lost.</source>
        <translation>%1 属于实际运行的计算程序，写入会使它丢失。</translation>
    </message>
    <message>
        <source>%1 holds the prices or the power of this scenario or of one of its runs, and would be lost.</source>
        <translation>%1 是此场景或其某次运行的价格或功率文件，写入会使它丢失。</translation>
    </message>
    <message>
        <source>%1 came with the program and cannot be overwritten.</source>
        <translation>%1 是随程序安装的文件，不能覆盖。</translation>
    </message>
    <message>
        <source>%1 is the source of this scenario, and would be lost.</source>
        <translation>场景是由 %1 生成的，写入会使它丢失。</translation>
    </message>
    <message>
        <source>%1 is the failure log of this scenario or of one of its runs, and would be lost.</source>
        <translation>%1 是此场景或其某次运行的故障日志，写入会使它丢失。</translation>
    </message>
</context>
<context>
    <name>ParticipantText</name>
    <message>
        <source>Which digit is this?</source>
        <translation>这是哪个数字？</translation>
    </message>
    <message>
        <source>You have been banned.</source>
        <translation>你已被封禁。</translation>
    </message>
    <message>
        <source>Nothing is left for you.</source>
        <translation>没有留给你的题目了。</translation>
    </message>
    <message>
        <source>%1 of %2 right</source>
        <translation>%2 个对 %1 个</translation>
    </message>
    <message>
        <source>You</source>
        <translation>你</translation>
    </message>
    <message>
        <source>Others</source>
        <translation>其他人</translation>
    </message>
    <message>
        <source>Model</source>
        <translation>模型</translation>
    </message>
    <message>
        <source>Earned</source>
        <translation>收入</translation>
    </message>
    <message>
        <source>Your time had run out. It is %1.</source>
        <translation>你超时了。它是 %1。</translation>
    </message>
    <message>
        <source>You handed it back. It is %1.</source>
        <translation>你退回了它。它是 %1。</translation>
    </message>
    <message>
        <source>✓ You said %1: right.</source>
        <translation>✓ 你答 %1，答对了。</translation>
    </message>
    <message>
        <source>✗ You said %1, but it is %2.</source>
        <translation>✗ 你答 %1，但它是 %2。</translation>
    </message>
    <message>
        <source>Model-labelled: %1, %2 sure.</source>
        <translation>模型标注：%1，置信度 %2。</translation>
    </message>
    <message>
        <source>Nobody else has answered it.</source>
        <translation>没有别人回答过它。</translation>
    </message>
    <message>
        <source>The others said %1.</source>
        <translation>其他人答 %1。</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>题目</translation>
    </message>
    <message>
        <source>Truth</source>
        <translation>真值</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>用时</translation>
    </message>
    <message>
        <source>Waiting for your next item…</source>
        <translation>正在等待下一题…</translation>
    </message>
    <message>
        <source>%1 per answer</source>
        <translation>每个回答 %1</translation>
    </message>
</context>
<context>
    <name>PathRow</name>
    <message>
        <source>critical path</source>
        <translation>关键路径</translation>
    </message>
    <message>
        <source>cannot start yet</source>
        <translation>尚不能开始</translation>
    </message>
    <message>
        <source>runs</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>waiting for a core</source>
        <translation>等待核心</translation>
    </message>
    <message>
        <source>waiting for data</source>
        <translation>接收输入</translation>
    </message>
    <message>
        <source>waits %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>delayed by a failure</source>
        <translation>因故障而推迟</translation>
    </message>
    <message>
        <source>In a fixed plan, even an idle core is kept for the task that is planned next.</source>
        <translation>在固定方案中，即使核心空闲，也会留给方案中的下一个任务。</translation>
    </message>
</context>
<context>
    <name>PeopleTimeline</name>
    <message>
        <source>One row for each person, one bar for each answer</source>
        <translation>每位标注员一行，每个回答一个条形</translation>
    </message>
</context>
<context>
    <name>PersonRows</name>
    <message>
        <source>other run: %1</source>
        <translation>另一次运行：%1</translation>
    </message>
    <message>
        <source>this run: %1</source>
        <translation>本次运行：%1</translation>
    </message>
    <message>
        <source>right answer</source>
        <translation>正确的回答</translation>
    </message>
    <message>
        <source>wrong answer</source>
        <translation>错误的回答</translation>
    </message>
    <message>
        <source>answer</source>
        <translation>回答</translation>
    </message>
    <message>
        <source>not answered</source>
        <translation>未作答</translation>
    </message>
    <message>
        <source>answers</source>
        <translation>回答数</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>报酬</translation>
    </message>
</context>
<context>
    <name>PlanCharts</name>
    <message>
        <source>A node fails</source>
        <translation>节点故障频率</translation>
    </message>
    <message>
        <source>%1 with</source>
        <translation>%1，链路带宽</translation>
    </message>
    <message>
        <source>Median completion time</source>
        <translation>完成时间的中位数</translation>
    </message>
    <message>
        <source>bold on blue: meets the goals</source>
        <translation>蓝底粗体：达标</translation>
    </message>
    <message>
        <source>In time</source>
        <translation>按时完成</translation>
    </message>
    <message>
        <source>Cost per %1</source>
        <translation>费用/%1</translation>
    </message>
</context>
<context>
    <name>PlanLabels</name>
    <message>
        <source>Nodes</source>
        <translation>节点数</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>A node fails every</source>
        <translation>平均无故障时间</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>links of %1</source>
        <translation>%1 的链路</translation>
    </message>
    <message>
        <source>each node failing every %1</source>
        <translation>每个节点每 %1 故障一次</translation>
    </message>
    <message>
        <source>every %1</source>
        <translation>每 %1 一次</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>来自 %2 的 %1</translation>
    </message>
    <message>
        <source>%1, today on %2, %3 in all</source>
        <translation>%1，现有 %2，共 %3</translation>
    </message>
    <message>
        <source>A node has %1 and %2.</source>
        <translation>每个节点有 %1，内存 %2。</translation>
    </message>
    <message>
        <source>A node has %1.</source>
        <translation>每个节点有 %1。</translation>
    </message>
    <message>
        <source>A crash at a stated time is not repeated on added nodes.</source>
        <translation>指定时刻的崩溃不会在新增节点上重复。</translation>
    </message>
    <message>
        <source>No price was given, so costs are node-hours.</source>
        <translation>未给出价格，因此费用以节点·小时计。</translation>
    </message>
    <message>
        <source>A node costs %1 an hour.</source>
        <translation>每个节点每小时的费用为 %1。</translation>
    </message>
    <message>
        <source>Job</source>
        <translation>作业</translation>
    </message>
    <message>
        <source>Starts</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>%1, in at least %2 of %3</source>
        <translation>%1（达标的%3：至少 %2）</translation>
    </message>
    <message>
        <source>A node costs %1 an hour and is paid until the job is done.</source>
        <translation>每个节点每小时 %1，计费到作业完成为止。</translation>
    </message>
    <message>
        <source>The prices are examples.</source>
        <translation>价格仅为示例。</translation>
    </message>
    <message>
        <source>The prices are the scenario&apos;s.</source>
        <translation>价格取自场景。</translation>
    </message>
    <message>
        <source>Random failures of every node</source>
        <translation>每个节点的随机故障</translation>
    </message>
    <message>
        <source>Mean time to repair</source>
        <translation>平均修复时间</translation>
    </message>
    <message>
        <source>save the scenario under this name first</source>
        <translation>请先用这个名字保存场景</translation>
    </message>
    <message>
        <source>The log, replayed by %1 on %2</source>
        <translation>历史回放（%1，%2）</translation>
    </message>
    <message>
        <source>Added nodes are copies of the existing ones, with their failure rates.</source>
        <translation>新增节点与现有节点相同，故障率也相同。</translation>
    </message>
    <message>
        <source>Added nodes are copies of the existing ones.</source>
        <translation>新增节点与现有节点相同。</translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>部署方式</translation>
    </message>
    <message>
        <source>“%1” set to %2</source>
        <translation>“%1”设为 %2</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>工作节点</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>No node is taken to fail.</source>
        <translation>假定节点不发生故障。</translation>
    </message>
    <message>
        <source>Simulated by Clusterloom %1.</source>
        <translation>由 Clusterloom %1 仿真。</translation>
    </message>
    <message>
        <source>The network model is %1.</source>
        <translation>网络模型为 %1。</translation>
    </message>
    <message>
        <source>The runs have the seeds %1 to %2.</source>
        <translation>各次运行的种子为 %1 到 %2。</translation>
    </message>
</context>
<context>
    <name>ProcessRows</name>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>另外 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>sent at %1, lost at %2: %3</source>
        <translation>%1 发出，%2 丢失：%3</translation>
    </message>
    <message>
        <source>sent at %1, took %2</source>
        <translation>%1 发出，历时 %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) sent</source>
        <translation>
            <numerusform>发送 %Ln 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) lost</source>
        <translation>
            <numerusform>丢失 %Ln 条消息</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) of state</source>
        <translation>
            <numerusform>状态变化 %Ln 次</numerusform>
        </translation>
    </message>
    <message>
        <source>network partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>stale leader</source>
        <translation>过期的领导者</translation>
    </message>
    <message>
        <source>sent at %1, still in flight when the run ended</source>
        <translation>%1 发出，运行结束时仍在途中</translation>
    </message>
    <message>
        <source>Informed nodes</source>
        <translation>已获知的节点</translation>
    </message>
    <message>
        <source>this run</source>
        <translation>本次运行</translation>
    </message>
    <message>
        <source>mean-field formula</source>
        <translation>平均场公式</translation>
    </message>
    <message>
        <source>%1 of %2 nodes are informed at %3.</source>
        <translation>在 %3，%2 个节点中有 %1 个已获知。</translation>
    </message>
</context>
<context>
    <name>PythonQuestion</name>
    <message>
        <source>Run a file of Python?</source>
        <translation>运行 Python 文件？</translation>
    </message>
    <message>
        <source>%1 is Python. It can do all that you can, such as reading or deleting your files. Run it only if you trust it.</source>
        <translation>%1 是 Python 代码。它拥有你的全部权限，例如读取或删除你的文件。请只在信任它时运行。</translation>
    </message>
    <message>
        <source>Run the file</source>
        <translation>运行此文件</translation>
    </message>
    <message>
        <source>%1 may run until the window closes.</source>
        <translation>在窗口关闭之前，%1 可以运行。</translation>
    </message>
</context>
<context>
    <name>RankAnswersWording</name>
    <message numerus="yes">
        <source>%Ln rank(s)</source>
        <translation>
            <numerusform>%Ln 个进程</numerusform>
        </translation>
    </message>
    <message>
        <source>Formula</source>
        <translation>公式</translation>
    </message>
    <message>
        <source>calibrated to this computer</source>
        <translation>按本机测得的数值</translation>
    </message>
    <message>
        <source>The real run is on threads of one computer, without a network.</source>
        <translation>实际运行使用一台计算机上的线程，不经过网络。</translation>
    </message>
    <message>
        <source>A measurement first times messages and computation separately. The formula and the simulation then use those values and this computer&apos;s threads instead of the scenario&apos;s cluster.</source>
        <translation>测量时先单独为消息和计算计时。随后公式和仿真按这些数值和本机的线程计算，不再使用场景中的集群。</translation>
    </message>
    <message>
        <source>The formula and the simulation use the values that the saved run measured.</source>
        <translation>公式和仿真按运行记录中测得的数值计算。</translation>
    </message>
    <message>
        <source>First, messages were timed alone: a latency of %1, and %2.</source>
        <translation>先单独测量了消息：延迟 %1，带宽 %2。</translation>
    </message>
    <message>
        <source>A sample takes %1.</source>
        <translation>每个样本用时 %1。</translation>
    </message>
    <message>
        <source>The formula and the simulation use these values.</source>
        <translation>公式和仿真都按这些数值计算。</translation>
    </message>
    <message>
        <source>The real run is the median of %1, which took %2 to %3.</source>
        <translation>实际运行取 %1 次的中位数，各次用时 %2 至 %3。</translation>
    </message>
    <message>
        <source>A result is wrong</source>
        <translation>有结果出错</translation>
    </message>
    <message>
        <source>Every rank&apos;s result of the collectives is right.</source>
        <translation>每个进程的集合通信结果都正确。</translation>
    </message>
    <message>
        <source>The loss ends at %1 in both, to the last bit.</source>
        <translation>两者的最终损失都是 %1，逐位相同。</translation>
    </message>
    <message>
        <source>The loss ends at %1; in the simulation at %2.</source>
        <translation>最终损失为 %1，仿真中为 %2。</translation>
    </message>
    <message>
        <source>1 step in %1</source>
        <translation>每 %1 步取 1 步</translation>
    </message>
    <message>
        <source>Take 1 step in %1 for all three</source>
        <translation>三者都每 %1 步取 1 步</translation>
    </message>
    <message>
        <source>What the formula leaves out.</source>
        <translation>公式没有计入的部分。</translation>
    </message>
    <message>
        <source>Link contention, late ranks and the interruptions of this run.</source>
        <translation>链路争用、迟到的进程，以及本次运行中的中断。</translation>
    </message>
    <message>
        <source>Ranks spent time without a core.</source>
        <translation>进程有一段时间没有分到核心。</translation>
    </message>
    <message>
        <source>Computing took longer.</source>
        <translation>计算用时更长。</translation>
    </message>
    <message>
        <source>Computing was faster.</source>
        <translation>计算更快。</translation>
    </message>
    <message>
        <source>Messages took longer.</source>
        <translation>消息用时更长。</translation>
    </message>
    <message>
        <source>Messages were faster.</source>
        <translation>消息更快。</translation>
    </message>
    <message>
        <source>Ranks waited longer for each other.</source>
        <translation>进程互相等待得更久。</translation>
    </message>
    <message>
        <source>Ranks waited less for each other.</source>
        <translation>进程互相等待得更少。</translation>
    </message>
    <message>
        <source>Smaller differences.</source>
        <translation>其他较小的差额。</translation>
    </message>
</context>
<context>
    <name>RankRows</name>
    <message>
        <source>events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>ranks by stage or role:</source>
        <translation>进程按阶段或角色分组：</translation>
    </message>
    <message>
        <source>ranks by node:</source>
        <translation>进程按节点分组：</translation>
    </message>
    <message>
        <source>other run: %1</source>
        <translation>另一次运行：%1</translation>
    </message>
    <message>
        <source>this run: %1</source>
        <translation>本次运行：%1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln rank(s)</source>
        <translation>
            <numerusform>%Ln 个进程</numerusform>
        </translation>
    </message>
    <message>
        <source>not placed</source>
        <translation>未放置</translation>
    </message>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>exposed communication</source>
        <translation>未被掩盖的通信</translation>
    </message>
    <message>
        <source>late sender: %1</source>
        <translation>发送方迟到：%1</translation>
    </message>
    <message>
        <source>late receiver: %1</source>
        <translation>接收方迟到：%1</translation>
    </message>
    <message>
        <source>waits for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>communicates and does no work</source>
        <translation>正在通信，没有计算</translation>
    </message>
    <message>
        <source>communicates while it works</source>
        <translation>一边计算一边通信</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1（位于 %2）</translation>
    </message>
    <message numerus="yes">
        <source>It stands for %Ln more that do(es) the same.</source>
        <translation>
            <numerusform>它还代表另外 %Ln 个行为相同的进程。</numerusform>
        </translation>
    </message>
    <message>
        <source>Click to go to %1.</source>
        <translation>单击转到 %1。</translation>
    </message>
    <message>
        <source>It did not arrive.</source>
        <translation>消息没有到达。</translation>
    </message>
    <message>
        <source>overlapped with computation</source>
        <translation>与计算重叠</translation>
    </message>
    <message>
        <source>no rank can continue after %1</source>
        <translation>%1 之后所有进程都无法继续</translation>
    </message>
    <message>
        <source>checkpoint</source>
        <translation>检查点</translation>
    </message>
    <message>
        <source>from %1 on, indefinitely</source>
        <translation>从 %1 起一直如此</translation>
    </message>
</context>
<context>
    <name>RankSentences</name>
    <message numerus="yes">
        <source>%Ln rank(s) end(s) after %1.</source>
        <translation>
            <numerusform>%Ln 个进程在 %1 后结束。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln worker(s)</source>
        <translation>
            <numerusform>%Ln 个工作进程</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln GPU(s)</source>
        <translation>
            <numerusform>%Ln 个 GPU</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 on %2: %3 in %4.</source>
        <translation>%1（%2）：%3 用时 %4。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln step(s)</source>
        <translation>
            <numerusform>%Ln 步</numerusform>
        </translation>
    </message>
    <message>
        <source>They compute %1 of the time.</source>
        <translation>计算占 %1 的时间。</translation>
    </message>
    <message>
        <source>The model uses %1 of the GPUs&apos; peak.</source>
        <translation>模型用到 GPU 峰值算力的 %1。</translation>
    </message>
    <message>
        <source>Training diverges.</source>
        <translation>训练发散。</translation>
    </message>
    <message>
        <source>The loss ends at %1.</source>
        <translation>最终损失为 %1。</translation>
    </message>
    <message>
        <source>The loss ends at %1, with a mean staleness of %2.</source>
        <translation>最终损失为 %1，平均陈旧度为 %2。</translation>
    </message>
    <message>
        <source>The pipeline&apos;s bubble takes %1 of a step.</source>
        <translation>流水线气泡占每步的 %1。</translation>
    </message>
    <message>
        <source>They wait %1 of the time, most for the late sender %2.</source>
        <translation>等待占 %1 的时间，主要在等迟到的发送方 %2。</translation>
    </message>
    <message>
        <source>They wait %1 of the time, most for the late receiver %2.</source>
        <translation>等待占 %1 的时间，主要在等迟到的接收方 %2。</translation>
    </message>
    <message>
        <source>They wait %1 of the time, most for %2.</source>
        <translation>等待占 %1 的时间，主要在等 %2。</translation>
    </message>
    <message>
        <source>Exposed communication takes %1 of a step.</source>
        <translation>未被掩盖的通信占每步的 %1。</translation>
    </message>
    <message>
        <source>Exposed communication takes %1 of the time.</source>
        <translation>未被掩盖的通信占 %1 的时间。</translation>
    </message>
    <message>
        <source>A collective takes %1; its formula gives %2.</source>
        <translation>一次集合通信用时 %1，公式给出 %2。</translation>
    </message>
    <message>
        <source>%1 waits for %2</source>
        <translation>%1 在等 %2</translation>
    </message>
    <message>
        <source>Deadlock: %1.</source>
        <translation>死锁：%1。</translation>
    </message>
    <message>
        <source>Checkpoints take %1 of the time.</source>
        <translation>检查点占用 %1 的时间。</translation>
    </message>
    <message numerus="yes">
        <source>With %Ln interruption(s) the goodput is %1.</source>
        <translation>
            <numerusform>中断 %Ln 次，有效吞吐率为 %1。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>RankTerms</name>
    <message>
        <source>workers</source>
        <translation>工作进程</translation>
    </message>
    <message>
        <source>parameter servers</source>
        <translation>参数服务器</translation>
    </message>
</context>
<context>
    <name>RankTraits</name>
    <message numerus="yes">
        <source>%Ln rank(s)</source>
        <translation>
            <numerusform>%Ln 个进程</numerusform>
        </translation>
    </message>
    <message>
        <source>Number of ranks</source>
        <translation>进程数</translation>
    </message>
    <message>
        <source>Click a rank to see whom it waits for.</source>
        <translation>单击一个进程，查看它在等谁。</translation>
    </message>
    <message>
        <source>The system has recorded no decision about this rank.</source>
        <translation>系统没有记录关于这个进程的决策。</translation>
    </message>
    <message>
        <source>This job is a program that all ranks run under the system %1. Change it by its parameters or its text.</source>
        <translation>这个作业是所有进程在系统 %1 下执行的一个程序。请通过参数或程序文本修改它。</translation>
    </message>
    <message>
        <source>This job trains a model, which the system %1 spreads over the cluster. Change it by its parameters.</source>
        <translation>这个作业训练一个模型，由系统 %1 分布到集群上。请通过参数修改它。</translation>
    </message>
    <message>
        <source>No scheduler can run ranks, so tick another workflow. The page Compare ranks their systems.</source>
        <translation>调度器无法运行多进程作业，请勾选其他工作流。“比较”页可以给它们的系统排名。</translation>
    </message>
</context>
<context>
    <name>RealFields</name>
    <message>
        <source>kernel %1</source>
        <translation>计算程序 %1</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>Threads of the real run. Automatic: as many as the cluster has cores, at most as many as this computer.</source>
        <translation>实际运行的线程数。自动：等于集群的核数，但不超过本机的核数。</translation>
    </message>
    <message>
        <source>workers %1</source>
        <translation>工作线程 %1</translation>
    </message>
    <message>
        <source>Spin</source>
        <translation>空转</translation>
    </message>
    <message>
        <source>Matrix products</source>
        <translation>矩阵乘法</translation>
    </message>
    <message>
        <source>Digits</source>
        <translation>手写数字</translation>
    </message>
    <message>
        <source>As in the scenario</source>
        <translation>按场景设置</translation>
    </message>
    <message>
        <source>Preprocessing</source>
        <translation>预处理</translation>
    </message>
    <message>
        <source>An empty field follows preprocessor_config.json beside the model, or else ImageNet&apos;s usual value.</source>
        <translation>留空的项取模型旁 preprocessor_config.json 中的值；没有则取 ImageNet 的常用值。</translation>
    </message>
</context>
<context>
    <name>RecordText</name>
    <message>
        <source>ready</source>
        <translation>就绪</translation>
    </message>
    <message>
        <source>placed</source>
        <translation>已分配</translation>
    </message>
    <message>
        <source>transfer begins</source>
        <translation>传输开始</translation>
    </message>
    <message>
        <source>transfer arrives</source>
        <translation>传输到达</translation>
    </message>
    <message>
        <source>transfer lost</source>
        <translation>传输中断</translation>
    </message>
    <message>
        <source>start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>attempt fails</source>
        <translation>尝试失败</translation>
    </message>
    <message>
        <source>data lost</source>
        <translation>数据丢失</translation>
    </message>
    <message>
        <source>node down</source>
        <translation>节点宕机</translation>
    </message>
    <message>
        <source>node up</source>
        <translation>节点恢复</translation>
    </message>
    <message>
        <source>node speed</source>
        <translation>节点速度</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>by hand</source>
        <translation>手动操作</translation>
    </message>
    <message>
        <source>end of run</source>
        <translation>运行结束</translation>
    </message>
    <message>
        <source>link down</source>
        <translation>链路中断</translation>
    </message>
    <message>
        <source>link up</source>
        <translation>链路恢复</translation>
    </message>
    <message>
        <source>link bandwidth</source>
        <translation>链路带宽</translation>
    </message>
    <message>
        <source>link latency</source>
        <translation>链路延迟</translation>
    </message>
    <message>
        <source>process up</source>
        <translation>进程启动</translation>
    </message>
    <message>
        <source>process down</source>
        <translation>进程停止</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>value</source>
        <translation>取值</translation>
    </message>
    <message>
        <source>entry</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>message sent</source>
        <translation>发出消息</translation>
    </message>
    <message>
        <source>message arrives</source>
        <translation>消息到达</translation>
    </message>
    <message>
        <source>message lost</source>
        <translation>消息丢失</translation>
    </message>
    <message>
        <source>takes cores</source>
        <translation>占用核心</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>被停止</translation>
    </message>
    <message>
        <source>tasks added</source>
        <translation>加入任务</translation>
    </message>
    <message>
        <source>computes</source>
        <translation>开始计算</translation>
    </message>
    <message>
        <source>has computed</source>
        <translation>计算结束</translation>
    </message>
    <message>
        <source>scheduler up</source>
        <translation>调度器启动</translation>
    </message>
    <message>
        <source>scheduler down</source>
        <translation>调度器宕机</translation>
    </message>
    <message>
        <source>report lost</source>
        <translation>汇报丢失</translation>
    </message>
    <message>
        <source>time limit reached</source>
        <translation>达到时限</translation>
    </message>
    <message>
        <source>node cordon</source>
        <translation>节点封锁</translation>
    </message>
    <message>
        <source>autoscaler</source>
        <translation>自动伸缩器</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>resumed</source>
        <translation>恢复运行</translation>
    </message>
    <message>
        <source>disk down</source>
        <translation>磁盘故障</translation>
    </message>
    <message>
        <source>disk up</source>
        <translation>磁盘已更换</translation>
    </message>
    <message>
        <source>disk corrupted</source>
        <translation>磁盘数据损坏</translation>
    </message>
    <message>
        <source>result corrupted</source>
        <translation>结果损坏</translation>
    </message>
    <message>
        <source>task dropped</source>
        <translation>任务被丢弃</translation>
    </message>
    <message>
        <source>circuit breaker</source>
        <translation>熔断器</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>表决</translation>
    </message>
    <message>
        <source>suspected</source>
        <translation>疑似故障</translation>
    </message>
    <message>
        <source>cleared</source>
        <translation>解除怀疑</translation>
    </message>
    <message>
        <source>failover</source>
        <translation>故障切换</translation>
    </message>
    <message>
        <source>block</source>
        <translation>数据块</translation>
    </message>
    <message>
        <source>block traffic</source>
        <translation>数据块传输</translation>
    </message>
    <message>
        <source>data node</source>
        <translation>数据节点</translation>
    </message>
    <message>
        <source>file</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>object</source>
        <translation>对象</translation>
    </message>
    <message>
        <source>alert</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>alert action</source>
        <translation>告警动作</translation>
    </message>
    <message>
        <source>phase</source>
        <translation>阶段</translation>
    </message>
    <message>
        <source>decision</source>
        <translation>决策</translation>
    </message>
    <message>
        <source>flow size</source>
        <translation>流的大小</translation>
    </message>
    <message>
        <source>flow begins</source>
        <translation>流开始</translation>
    </message>
    <message>
        <source>flow ends</source>
        <translation>流结束</translation>
    </message>
    <message>
        <source>gauge</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>copy of data</source>
        <translation>数据副本</translation>
    </message>
    <message>
        <source>stage</source>
        <translation>阶段</translation>
    </message>
    <message>
        <source>job</source>
        <translation>作业</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>the node crashed</source>
        <translation>节点崩溃</translation>
    </message>
    <message>
        <source>the node was killed by hand</source>
        <translation>手动终止了节点</translation>
    </message>
    <message>
        <source>the task failed</source>
        <translation>任务失败</translation>
    </message>
    <message>
        <source>its output was lost</source>
        <translation>任务的输出已丢失</translation>
    </message>
    <message>
        <source>no such node</source>
        <translation>没有该节点</translation>
    </message>
    <message>
        <source>the node is busy</source>
        <translation>节点繁忙</translation>
    </message>
    <message>
        <source>the node is down</source>
        <translation>节点已宕机</translation>
    </message>
    <message>
        <source>the task is not ready</source>
        <translation>任务尚未就绪</translation>
    </message>
    <message>
        <source>the node cannot run it</source>
        <translation>该节点无法运行这个任务</translation>
    </message>
    <message>
        <source>no attempts left</source>
        <translation>尝试次数已用尽</translation>
    </message>
    <message>
        <source>the link failed</source>
        <translation>链路发生故障</translation>
    </message>
    <message>
        <source>the node was switched off</source>
        <translation>节点已关闭</translation>
    </message>
    <message>
        <source>it was dropped</source>
        <translation>消息被丢弃</translation>
    </message>
    <message>
        <source>the others of its group cannot begin yet</source>
        <translation>同组的其他任务还不能开始</translation>
    </message>
    <message>
        <source>the node of its scheduler went down</source>
        <translation>其调度器所在的节点宕机</translation>
    </message>
    <message>
        <source>the node is not near its data</source>
        <translation>节点不在数据附近</translation>
    </message>
    <message>
        <source>the autoscaler does not need it</source>
        <translation>自动伸缩器不需要它</translation>
    </message>
    <message>
        <source>its rack failed</source>
        <translation>所在机架发生故障</translation>
    </message>
    <message>
        <source>its region failed</source>
        <translation>所在区域发生故障</translation>
    </message>
    <message>
        <source>it failed together with others</source>
        <translation>与其他节点一同故障</translation>
    </message>
    <message>
        <source>a rolling restart</source>
        <translation>滚动重启</translation>
    </message>
    <message>
        <source>the disk failed</source>
        <translation>磁盘发生故障</translation>
    </message>
    <message>
        <source>the task has a permanent error</source>
        <translation>任务存在永久性错误</translation>
    </message>
    <message>
        <source>a checksum found it corrupt</source>
        <translation>校验和发现数据损坏</translation>
    </message>
    <message>
        <source>it timed out</source>
        <translation>已超时</translation>
    </message>
    <message>
        <source>the queue was full</source>
        <translation>队列已满</translation>
    </message>
    <message>
        <source>it waited too long</source>
        <translation>等待过久</translation>
    </message>
    <message>
        <source>the circuit breaker was open</source>
        <translation>熔断器已断开</translation>
    </message>
    <message>
        <source>the retry budget was used up</source>
        <translation>重试预算已用完</translation>
    </message>
    <message>
        <source>it could not meet its deadline</source>
        <translation>无法在截止时间前完成</translation>
    </message>
    <message>
        <source>a task that it depends on was dropped</source>
        <translation>它依赖的任务已被丢弃</translation>
    </message>
    <message>
        <source>its result waits for others that agree</source>
        <translation>其结果在等待其他一致的结果</translation>
    </message>
    <message>
        <source>its workload was rolled back</source>
        <translation>其工作负载已回滚</translation>
    </message>
    <message>
        <source>by the action of an alert</source>
        <translation>由告警动作引起</translation>
    </message>
    <message>
        <source>a map output that it reads is gone</source>
        <translation>它要读取的 map 输出已丢失</translation>
    </message>
    <message>
        <source>its worker ran out of memory</source>
        <translation>其工作进程内存耗尽</translation>
    </message>
    <message>
        <source>its owner is gone</source>
        <translation>其所有者已不存在</translation>
    </message>
    <message>
        <source>its actor is gone</source>
        <translation>其 actor 已不存在</translation>
    </message>
    <message>
        <source>it is not needed</source>
        <translation>不再需要它</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>停滞</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>time is up</source>
        <translation>时间已到</translation>
    </message>
    <message>
        <source>stopped by an alert</source>
        <translation>被告警停止</translation>
    </message>
    <message>
        <source>Not yet submitted</source>
        <translation>尚未提交</translation>
    </message>
    <message>
        <source>Waiting for predecessors</source>
        <translation>等待前驱</translation>
    </message>
    <message>
        <source>Waiting for data</source>
        <translation>接收输入</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>To run again</source>
        <translation>待重试</translation>
    </message>
    <message>
        <source>Not added yet</source>
        <translation>尚未加入</translation>
    </message>
    <message>
        <source>output of %1</source>
        <translation>%1 的输出</translation>
    </message>
    <message>
        <source>input %1</source>
        <translation>输入 %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>the scheduler of a workload</comment>
        <translation>%2 的 %1</translation>
    </message>
    <message>
        <source>nodes: %1 → %2</source>
        <translation>节点数：%1 → %2</translation>
    </message>
    <message>
        <source>starting up</source>
        <translation>启动中</translation>
    </message>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>takes work again</source>
        <translation>重新接收任务</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>在 %1 上</translation>
    </message>
    <message>
        <source>attempt %1</source>
        <translation>第 %1 次尝试</translation>
    </message>
    <message numerus="yes">
        <source>%n core(s)</source>
        <translation>
            <numerusform>%n 个核心</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 % done</source>
        <translation>已完成 %1%</translation>
    </message>
    <message numerus="yes">
        <source>%n task(s)</source>
        <translation>
            <numerusform>%n 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>发往 %1</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>来自 %1</translation>
    </message>
    <message>
        <source>%1 % of nominal</source>
        <translation>额定速度的 %1%</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>已终止</translation>
    </message>
    <message>
        <source>repaired</source>
        <translation>已修复</translation>
    </message>
    <message>
        <source>retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>input present</source>
        <translation>输入就位</translation>
    </message>
    <message>
        <source>partition begins</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>partition ends</source>
        <translation>网络恢复</translation>
    </message>
    <message>
        <source>checkpoint saved</source>
        <translation>检查点已保存</translation>
    </message>
    <message>
        <source>command lost</source>
        <translation>指令丢失</translation>
    </message>
    <message>
        <source>checkpoint restored</source>
        <translation>从检查点恢复</translation>
    </message>
    <message>
        <source>checkpoint unreachable</source>
        <translation>检查点不可达</translation>
    </message>
    <message>
        <source>node requested</source>
        <translation>已申请节点</translation>
    </message>
    <message>
        <source>corrupted in transit</source>
        <translation>传输中损坏</translation>
    </message>
    <message>
        <source>orphaned attempt runs</source>
        <translation>孤儿尝试运行</translation>
    </message>
    <message>
        <source>orphaned attempt ends</source>
        <translation>孤儿尝试结束</translation>
    </message>
    <message>
        <source>command not received</source>
        <translation>指令未收到</translation>
    </message>
    <message>
        <source>coordinated checkpoint</source>
        <translation>协同检查点</translation>
    </message>
    <message>
        <source>metric</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>a link on its route was down for too long</source>
        <translation>途经的链路中断过久</translation>
    </message>
    <message>
        <source>a network partition separates them</source>
        <translation>两者之间网络已分区</translation>
    </message>
    <message>
        <source>its receiver is not running</source>
        <translation>接收方未运行</translation>
    </message>
    <message>
        <source>anti-affinity with a task on that node</source>
        <translation>与该节点上的任务存在反亲和性</translation>
    </message>
    <message>
        <source>another attempt finished first</source>
        <translation>另一次尝试先完成</translation>
    </message>
    <message>
        <source>its workload has reached its core limit</source>
        <translation>它的工作负载已用满目前允许的核心数</translation>
    </message>
    <message>
        <source>it was preempted by another job</source>
        <translation>其核心被另一个作业抢占</translation>
    </message>
    <message>
        <source>its provider reclaimed it</source>
        <translation>被云服务商回收</translation>
    </message>
    <message>
        <source>too few of its replicas agreed</source>
        <translation>一致的副本太少</translation>
    </message>
    <message>
        <source>the failure detector declared the node dead</source>
        <translation>故障检测器认为该节点已失效</translation>
    </message>
    <message>
        <source>its job was aborted</source>
        <translation>其作业已中止</translation>
    </message>
    <message>
        <source>not provisioned</source>
        <translation>未申请</translation>
    </message>
    <message>
        <source>reclaimed</source>
        <translation>已被回收</translation>
    </message>
    <message>
        <source>is draining, and stops once it is idle and its results are fetched</source>
        <translation>正在排空，待空闲且结果被取走后释放</translation>
    </message>
    <message>
        <source>is draining; its provider reclaims it in %1</source>
        <translation>正在排空；%1 后被云服务商回收</translation>
    </message>
    <message>
        <source>resumes from %1</source>
        <translation>从 %1 处继续</translation>
    </message>
    <message>
        <source>its group cannot continue</source>
        <translation>同组的任务无法继续</translation>
    </message>
    <message>
        <source>device taken</source>
        <translation>占用设备</translation>
    </message>
    <message>
        <source>the device&apos;s battery ran out</source>
        <translation>设备的电池耗尽</translation>
    </message>
    <message>
        <source>the device left</source>
        <translation>设备已离开</translation>
    </message>
    <message>
        <source>rejected by the scheduler</source>
        <translation>被调度器拒绝</translation>
    </message>
    <message>
        <source>Waiting for a core</source>
        <translation>等待核心</translation>
    </message>
</context>
<context>
    <name>RecoveryText</name>
    <message>
        <source>a false alarm of %1: it is up</source>
        <translation>%1 误报：它其实在线</translation>
    </message>
    <message>
        <source>an alert has declared it dead</source>
        <translation>告警已宣告它故障</translation>
    </message>
    <message>
        <source>the loss of %1 is noticed</source>
        <translation>已发现 %1 故障</translation>
    </message>
    <message>
        <source>the standby on %1 is elected</source>
        <translation>%1 上的备用调度器当选</translation>
    </message>
    <message>
        <source>the standby on %1 has the state</source>
        <translation>%1 上的备用调度器已载入状态</translation>
    </message>
    <message>
        <source>%1 has missed its heartbeats</source>
        <translation>%1 未收到它的心跳</translation>
    </message>
    <message>
        <source>it has restarted and reports its crash</source>
        <translation>它已重启，并报告自己崩溃过</translation>
    </message>
    <message>
        <source>all tasks pause for a checkpoint</source>
        <translation>所有任务暂停以保存检查点</translation>
    </message>
    <message>
        <source>the checkpoint is complete</source>
        <translation>检查点已完成</translation>
    </message>
    <message>
        <source>all tasks roll back</source>
        <translation>全部回滚</translation>
    </message>
    <message>
        <source>the checkpoint failed; the previous one remains valid</source>
        <translation>检查点保存失败；上一个仍然有效</translation>
    </message>
    <message>
        <source>%1 is down, but this is not yet detected</source>
        <translation>%1 已宕机，但尚未被发现</translation>
    </message>
</context>
<context>
    <name>RemedyList</name>
    <message>
        <source>saves it</source>
        <translation>能挽救</translation>
    </message>
    <message>
        <source>does not end</source>
        <translation>未能完成</translation>
    </message>
    <message>
        <source>loses data</source>
        <translation>丢失数据</translation>
    </message>
    <message>
        <source>wrong results</source>
        <translation>结果错误</translation>
    </message>
    <message>
        <source>drops tasks</source>
        <translation>丢弃任务</translation>
    </message>
    <message>
        <source>not enough</source>
        <translation>还不够</translation>
    </message>
    <message>
        <source>Apply the remedy</source>
        <translation>采用此措施</translation>
    </message>
    <message>
        <source>Adds the remedy to the scenario; Ctrl+Z undoes that</source>
        <translation>写入场景；按 Ctrl+Z 可撤销</translation>
    </message>
    <message>
        <source>Remedies that were tried</source>
        <translation>试过的措施</translation>
    </message>
    <message>
        <source>Remedy</source>
        <translation>补救措施</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Ends at</source>
        <translation>结束于</translation>
    </message>
    <message>
        <source>Extra cost</source>
        <translation>额外代价</translation>
    </message>
    <message>
        <source>Compared with this run: in money if the scenario has prices, otherwise in core time</source>
        <translation>与本次运行相比：有价格时按费用，否则按核时</translation>
    </message>
    <message>
        <source>Trying each remedy under the same failures…</source>
        <translation>正在相同的故障下逐一尝试各项措施…</translation>
    </message>
    <message>
        <source>This run needs no remedy: nothing is lost, and the failures cost it little time.</source>
        <translation>这次运行无需挽救：没有任何丢失，故障耽误的时间也很少。</translation>
    </message>
    <message>
        <source>The cheapest that saves it</source>
        <translation>能挽救它且代价最低的措施</translation>
    </message>
    <message>
        <source>No remedy applies to this scenario.</source>
        <translation>没有适用于此场景的措施。</translation>
    </message>
    <message>
        <source>No single remedy is enough.</source>
        <translation>任何单项措施都无法挽救。</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>What would have saved it?</source>
        <translation>什么措施本可以挽救它？</translation>
    </message>
</context>
<context>
    <name>RequestSource</name>
    <message>
        <source>token gap</source>
        <translation>词元间隔</translation>
    </message>
    <message>
        <source>router</source>
        <translation>路由器</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>最多 %1</translation>
    </message>
    <message>
        <source>requests on each replica</source>
        <translation>各副本上的请求</translation>
    </message>
    <message>
        <source>stall: no token for over %1</source>
        <translation>停顿：超过 %1 没有词元</translation>
    </message>
    <message>
        <source>queued</source>
        <translation>排队</translation>
    </message>
    <message>
        <source>prefill</source>
        <translation>预填充</translation>
    </message>
    <message>
        <source>in a batch</source>
        <translation>在批次中</translation>
    </message>
    <message>
        <source>KV cache transfer</source>
        <translation>KV 缓存传输</translation>
    </message>
    <message>
        <source>decode</source>
        <translation>解码</translation>
    </message>
    <message>
        <source>preempted or retried</source>
        <translation>被抢占或重试</translation>
    </message>
    <message>
        <source>Longest inter-token latency at %1: %2</source>
        <translation>%1 时最长的词元间延迟：%2</translation>
    </message>
    <message>
        <source>Request %1</source>
        <translation>请求 %1</translation>
    </message>
    <message>
        <source>Prompt tokens of other requests meanwhile</source>
        <translation>其间处理的其他请求的提示词元</translation>
    </message>
    <message>
        <source>Queue time</source>
        <translation>排队时间</translation>
    </message>
    <message>
        <source>Tokens: %1 in the prompt (%2 cached), %3 in the output</source>
        <translation>词元：提示词 %1 个（已缓存 %2 个），输出 %3 个</translation>
    </message>
    <message>
        <source>Time to first token</source>
        <translation>首词元延迟</translation>
    </message>
    <message>
        <source>Time per output token</source>
        <translation>每输出词元耗时</translation>
    </message>
    <message>
        <source>Failed after</source>
        <translation>失败前历时</translation>
    </message>
    <message>
        <source>End-to-end latency</source>
        <translation>端到端延迟</translation>
    </message>
    <message>
        <source>Preemptions: %1, retries: %2</source>
        <translation>抢占 %1 次，重试 %2 次</translation>
    </message>
    <message>
        <source>Double-click to zoom to this request.</source>
        <translation>双击可放大到这个请求。</translation>
    </message>
    <message>
        <source>Requests: %1 arrived, %2 completed</source>
        <translation>请求：到达 %1 个，完成 %2 个</translation>
    </message>
</context>
<context>
    <name>Rooms</name>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Build</source>
        <translation>搭建</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>观看</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>规划</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
</context>
<context>
    <name>RunHeadline</name>
    <message>
        <source>The run was cancelled at %1.</source>
        <translation>运行在 %1 时取消。</translation>
    </message>
    <message>
        <source>The run cannot end: it stops at %1.</source>
        <translation>这次运行无法完成，停在 %1。</translation>
    </message>
    <message>
        <source>%1 of %2 tasks are done</source>
        <translation>%2 个任务中已完成 %1 个</translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s)</source>
        <translation>
            <numerusform>%Ln 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>The scenario has no tasks yet.</source>
        <translation>场景里还没有任务。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln process(es) ran for %1 on a cluster of %2.</source>
        <translation>
            <numerusform>%Ln 个进程在有 %2 的集群上运行了 %1。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln task(s)</source>
        <translation>
            <numerusform>%Ln 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>The cores are %1 busy.</source>
        <translation>核心利用率为 %1。</translation>
    </message>
    <message>
        <source>The real run of %1 took %2.</source>
        <translation>实际运行 %1 用了 %2。</translation>
    </message>
    <message>
        <source>An alert stopped the run at %1.</source>
        <translation>告警在 %1 时停止了运行。</translation>
    </message>
    <message>
        <source>The store ran for %1 on a cluster of %2.</source>
        <translation>存储系统在 %2 的集群上运行了 %1。</translation>
    </message>
    <message>
        <source>The system %1 finishes %2 on %3 in %4.</source>
        <translation>系统 %1 在 %3 上用 %4 完成 %2。</translation>
    </message>
    <message>
        <source>%1 workloads share %2 and end at %3.</source>
        <translation>%1 个工作负载共用 %2，在 %3 结束。</translation>
    </message>
    <message>
        <source>%1 finishes %2 on %3 in %4.</source>
        <translation>%1 在 %3 上用 %4 完成 %2。</translation>
    </message>
    <message>
        <source>The real run took %1; the scenario&apos;s cluster needs %2.</source>
        <translation>实际运行用了 %1，场景中的集群需要 %2。</translation>
    </message>
    <message>
        <source>The scenario&apos;s cluster needs %1; the real run took %2.</source>
        <translation>场景中的集群需要 %1，实际运行用了 %2。</translation>
    </message>
    <message>
        <source>Compared with %1.</source>
        <translation>对比对象：%1。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln block(s)</source>
        <translation>
            <numerusform>%Ln 个数据块</numerusform>
        </translation>
    </message>
    <message>
        <source>Data was lost at %1: %2 (%3).</source>
        <translation>%1 时有数据丢失：%2（%3）。</translation>
    </message>
    <message>
        <source>Dropped tasks: %1 of %2.</source>
        <translation>%2 个任务中有 %1 个被丢弃。</translation>
    </message>
    <message>
        <source>Corrupt results caught: %1.</source>
        <translation>发现了 %1 个损坏的结果。</translation>
    </message>
    <message>
        <source>On average %L1 nodes are up.</source>
        <translation>平均有 %L1 个节点在线。</translation>
    </message>
    <message>
        <source>The accelerators are %1 busy.</source>
        <translation>加速器的利用率为 %1。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln job(s)</source>
        <translation>
            <numerusform>%Ln 个作业</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 runs %2 on %3, and none waits.</source>
        <translation>%1 运行 %2（%3），没有作业需要等待。</translation>
    </message>
    <message>
        <source>%1 runs %2 on %3: the mean wait is %4, and 95 % start within %5.</source>
        <translation>%1 运行 %2（%3）：平均等待 %4，95% 的作业在 %5 内开始。</translation>
    </message>
    <message>
        <source>The mean wait is still %1, and 95 % start within %2.</source>
        <translation>平均等待仍是 %1，95% 的作业在 %2 内开始。</translation>
    </message>
    <message>
        <source>Mean wait %1 instead of %2; 95th percentile %3 instead of %4.</source>
        <translation>平均等待 %1（原为 %2）；第 95 百分位 %3（原为 %4）。</translation>
    </message>
    <message>
        <source>%1 waits longest, %2.</source>
        <translation>%1 等得最久，%2。</translation>
    </message>
    <message>
        <source>Deadlines missed: %1 of %2.</source>
        <translation>%2 个截止时间中错过 %1 个。</translation>
    </message>
    <message>
        <source>All are done after %1.</source>
        <translation>%1 后全部完成。</translation>
    </message>
    <message>
        <source>The scheduler planned %1.</source>
        <translation>调度器原本预计 %1。</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>%1 ends first, at %2; %3 last, at %4.</source>
        <translation>%1 最先结束（%2），%3 最后结束（%4）。</translation>
    </message>
    <message>
        <source>Opening…</source>
        <translation>正在打开…</translation>
    </message>
    <message>
        <source>Open a scenario or an example to watch it run.</source>
        <translation>打开一个场景或示例，看它如何运行。</translation>
    </message>
    <message>
        <source>This scenario cannot run yet. It can still be saved.</source>
        <translation>这个场景还不能运行，但可以保存。</translation>
    </message>
    <message>
        <source>The real run is under way on this computer…</source>
        <translation>正在本机上实际运行…</translation>
    </message>
    <message>
        <source>Simulating %1…</source>
        <translation>正在仿真“%1”…</translation>
    </message>
    <message>
        <source>There is no finished run of this scenario.</source>
        <translation>这个场景还没有已结束的运行。</translation>
    </message>
    <message>
        <source>an earlier run</source>
        <translation>先前的一次运行</translation>
    </message>
    <message>
        <source>Before: %1</source>
        <translation>之前：%1</translation>
    </message>
    <message>
        <source>Most accurate: %1, %2 for %3.</source>
        <translation>最准确的是 %1：正确率 %2，费用 %3。</translation>
    </message>
    <message>
        <source>Cheapest: %1, %2 for %3.</source>
        <translation>最便宜的是 %1：正确率 %2，费用 %3。</translation>
    </message>
    <message>
        <source>The run reached its time limit of %1.</source>
        <translation>运行尚未结束，就到了 %1 的时限。</translation>
    </message>
    <message>
        <source>Only in the baseline: %1</source>
        <translation>仅基线中有：%1</translation>
    </message>
    <message>
        <source>Data was lost at %1 and recomputed: %2 (%3).</source>
        <translation>%1 时有数据丢失，后已重新生成：%2（%3）。</translation>
    </message>
    <message>
        <source>Undetected wrong results: %1.</source>
        <translation>有 %1 个错误结果未被发现。</translation>
    </message>
    <message>
        <source>Its workers were busy %1 of the time.</source>
        <translation>工作线程有 %1 的时间在处理任务。</translation>
    </message>
    <message>
        <source>Killed at their time limit: %1.</source>
        <translation>%1 个作业因超时被终止。</translation>
    </message>
    <message>
        <source>This is the last valid run; it does not show the current scenario.</source>
        <translation>这是上一次能运行时的结果，不对应当前的场景。</translation>
    </message>
    <message>
        <source>Killed at their time limit: %1 instead of %2.</source>
        <translation>%1 个作业因超时被终止，原为 %2 个。</translation>
    </message>
    <message>
        <source>Deadlines missed: %1 instead of %2.</source>
        <translation>错过 %1 个截止时间，原为 %2 个。</translation>
    </message>
    <message>
        <source>%1 times the bandwidth</source>
        <translation>%1 倍的带宽</translation>
    </message>
    <message>
        <source>%1 times the task cost</source>
        <translation>%1 倍的任务开销</translation>
    </message>
    <message>
        <source>“%1” at %2 instead of %3</source>
        <translation>“%1”为 %2 而不是 %3</translation>
    </message>
    <message>
        <source>“%1” at %2</source>
        <translation>“%1”为 %2</translation>
    </message>
    <message>
        <source>Draw them under Build › Workflow.</source>
        <translation>请在“搭建 › 工作流”中绘制任务。</translation>
    </message>
    <message>
        <source>This run uses %1.</source>
        <translation>本次运行：%1。</translation>
    </message>
    <message>
        <source>The log records a mean wait of %1.</source>
        <translation>日志记录的平均等待时间为 %1。</translation>
    </message>
    <message>
        <source>Systems share the links, so the networks differ: %1.</source>
        <translation>系统下链路是共享的，因此网络模型不同：%1。</translation>
    </message>
    <message>
        <source>Each scheduler places all workloads.</source>
        <translation>每个调度器都负责全部工作负载。</translation>
    </message>
    <message>
        <source>Simulating…</source>
        <translation>正在仿真…</translation>
    </message>
    <message>
        <source>None of these runs has a result.</source>
        <translation>这些运行都没有结果。</translation>
    </message>
    <message>
        <source>This scenario has no tasks to schedule.</source>
        <translation>这个场景没有需要调度的任务。</translation>
    </message>
    <message>
        <source>“Add…” sets another run beside it.</source>
        <translation>用“添加…”可以把另一次运行放在旁边。</translation>
    </message>
    <message>
        <source>%1 ranks first. Of the two that are shown:</source>
        <translation>%1 排名第一。在显示的两个之中：</translation>
    </message>
    <message>
        <source>Rejected: %1 of %2. The others are done after %3.</source>
        <translation>%2 个中有 %1 个被拒绝。其余的在 %3 后完成。</translation>
    </message>
    <message>
        <source>Unlike %1, your schedule is a fixed plan.</source>
        <translation>与 %1 不同，你的调度方案是固定的。</translation>
    </message>
    <message>
        <source>The job has more images than the scenario, so that it lasts long enough to watch.</source>
        <translation>此作业的图像比场景中的多，以便有足够的时间观察。</translation>
    </message>
</context>
<context>
    <name>RunMenus</name>
    <message>
        <source>A rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>A switch</source>
        <translation>交换机</translation>
    </message>
    <message>
        <source>A node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Select any other node to find it here</source>
        <translation>其他节点选中后会列在这里</translation>
    </message>
    <message>
        <source>Cut off %1</source>
        <translation>隔离 %1</translation>
    </message>
    <message>
        <source>alone</source>
        <translation>仅此节点</translation>
    </message>
    <message>
        <source>together with %1</source>
        <translation>连同 %1</translation>
    </message>
    <message>
        <source>Other groups…</source>
        <translation>其他分组…</translation>
    </message>
    <message>
        <source>The run without failures</source>
        <translation>没有故障的运行</translation>
    </message>
    <message>
        <source>A saved run…</source>
        <translation>运行记录…</translation>
    </message>
    <message>
        <source>Compare with a saved run</source>
        <translation>与运行记录对比</translation>
    </message>
    <message>
        <source>Saved runs (*.loom)</source>
        <translation>运行记录 (*.loom)</translation>
    </message>
    <message>
        <source>No baseline</source>
        <translation>不设基线</translation>
    </message>
</context>
<context>
    <name>RunPair</name>
    <message>
        <source>stops at %1</source>
        <translation>%1 停止</translation>
    </message>
    <message>
        <source>before: %1</source>
        <translation>之前：%1</translation>
    </message>
    <message>
        <source>now: %1</source>
        <translation>现在：%1</translation>
    </message>
    <message>
        <source>this run: %1</source>
        <translation>本次运行：%1</translation>
    </message>
    <message>
        <source>without the crash</source>
        <translation>没有崩溃时</translation>
    </message>
    <message>
        <source>without the crashes</source>
        <translation>没有这些崩溃时</translation>
    </message>
    <message>
        <source>this run</source>
        <translation>本次运行</translation>
    </message>
    <message>
        <source>with it</source>
        <translation>有崩溃时</translation>
    </message>
    <message>
        <source>with them</source>
        <translation>有这些崩溃时</translation>
    </message>
    <message>
        <source>without the failure</source>
        <translation>没有该故障</translation>
    </message>
    <message>
        <source>without the failures</source>
        <translation>没有这些故障</translation>
    </message>
    <message>
        <source>baseline: %1</source>
        <translation>基线：%1</translation>
    </message>
    <message>
        <source>baseline</source>
        <translation>基线</translation>
    </message>
</context>
<context>
    <name>RunWords</name>
    <message>
        <source>%1 crashed at %2</source>
        <translation>%1 在 %2 时崩溃</translation>
    </message>
    <message>
        <source>The disk of %1 failed at %2</source>
        <translation>%1 的磁盘在 %2 时故障</translation>
    </message>
    <message>
        <source>%1 failed as a whole at %2</source>
        <translation>%1 在 %2 时整体故障</translation>
    </message>
    <message>
        <source>Nodes become %1 times slower every %2</source>
        <translation>节点每隔 %2 变慢一次，耗时变为 %1 倍</translation>
    </message>
    <message>
        <source>%1 became %3 times slower at %2</source>
        <translation>%1 从 %2 起速度降为 1/%3</translation>
    </message>
    <message>
        <source>Nodes pause for %1 every %2</source>
        <translation>节点每隔 %2 暂停 %1</translation>
    </message>
    <message>
        <source>%1 paused at %2 for %3</source>
        <translation>%1 在 %2 时暂停了 %3</translation>
    </message>
    <message>
        <source>Link %1 was cut at %2</source>
        <translation>链路 %1 在 %2 时中断</translation>
    </message>
    <message>
        <source>Links %1 and %2 were cut at %3</source>
        <translation>链路 %1 和 %2 在 %3 时中断</translation>
    </message>
    <message>
        <source>%1 links were cut at %2</source>
        <translation>%1 条链路在 %2 时中断</translation>
    </message>
    <message>
        <source>Mean time to failure of a node: %1</source>
        <translation>节点的平均无故障时间为 %1</translation>
    </message>
    <message>
        <source>Mean time to failure of a disk: %1</source>
        <translation>磁盘的平均无故障时间：%1</translation>
    </message>
    <message>
        <source>Mean time to failure of a rack: %1</source>
        <translation>机架的平均无故障时间：%1</translation>
    </message>
    <message>
        <source>Mean time to failure of a region: %1</source>
        <translation>区域的平均无故障时间：%1</translation>
    </message>
    <message>
        <source>Mean time to failure of a link: %1</source>
        <translation>链路的平均无故障时间为 %1</translation>
    </message>
    <message>
        <source>Message faults began at %1</source>
        <translation>消息故障从 %1 开始</translation>
    </message>
    <message>
        <source>The network is partitioned every %1</source>
        <translation>网络每隔 %1 分区一次</translation>
    </message>
    <message>
        <source>The network was partitioned at %1</source>
        <translation>%1 时发生网络分区</translation>
    </message>
    <message>
        <source>A rolling restart began at %1</source>
        <translation>滚动重启在 %1 时开始</translation>
    </message>
    <message>
        <source>%1 of the tasks fail in every attempt</source>
        <translation>%1 的任务每次尝试都失败</translation>
    </message>
    <message>
        <source>%1 ended with an error once</source>
        <translation>%1 有一次以错误结束</translation>
    </message>
    <message>
        <source>%1 of the attempts end with an error</source>
        <translation>%1 的尝试以错误结束</translation>
    </message>
    <message>
        <source>Attempts take a random multiple of their time: %1</source>
        <translation>每次尝试的耗时乘以随机倍数：%1</translation>
    </message>
    <message>
        <source>A disk is corrupted every %1</source>
        <translation>每块磁盘每隔 %1 发生一次数据损坏</translation>
    </message>
    <message>
        <source>%1 of the transfers are corrupted</source>
        <translation>%1 的传输发生损坏</translation>
    </message>
    <message>
        <source>The result of %1 was corrupted once</source>
        <translation>%1 的结果损坏过一次</translation>
    </message>
    <message>
        <source>%1 of the results are corrupted</source>
        <translation>%1 的结果发生损坏</translation>
    </message>
    <message>
        <source>There are further failures</source>
        <translation>此外还有其他故障</translation>
    </message>
    <message>
        <source>%1 instead of %2</source>
        <translation>调度器由 %2 改为 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) instead of %1</source>
        <translation>
            <numerusform>节点由 %1 个改为 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>a changed cluster</source>
        <translation>集群有改动</translation>
    </message>
    <message numerus="yes">
        <source>%n task(s) instead of %1</source>
        <translation>
            <numerusform>任务由 %1 个改为 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>a changed workload</source>
        <translation>工作负载有改动</translation>
    </message>
    <message>
        <source>network %1 instead of %2</source>
        <translation>网络由 %2 改为 %1</translation>
    </message>
    <message>
        <source>compute model %1 instead of %2</source>
        <translation>计算模型由 %2 改为 %1</translation>
    </message>
    <message>
        <source>information %1 instead of %2</source>
        <translation>耗时估计由 %2 改为 %1</translation>
    </message>
    <message>
        <source>seed %1 instead of %2</source>
        <translation>随机种子由 %2 改为 %1</translation>
    </message>
    <message>
        <source>changed programs</source>
        <translation>程序有改动</translation>
    </message>
    <message>
        <source>changed storage</source>
        <translation>存储设置已更改</translation>
    </message>
    <message>
        <source>changed monitoring</source>
        <translation>监控设置已更改</translation>
    </message>
    <message>
        <source>changed settings</source>
        <translation>设置有改动</translation>
    </message>
    <message>
        <source>a crowd of %1 instead of %2</source>
        <translation>%1 位标注员（原为 %2 位）</translation>
    </message>
    <message>
        <source>Mean time to failure of a fault domain: %1</source>
        <translation>故障域的平均无故障时间：%1</translation>
    </message>
    <message>
        <source>Failures were replayed from %1</source>
        <translation>按 %1 回放了故障</translation>
    </message>
    <message>
        <source>changed fault tolerance</source>
        <translation>容错设置已更改</translation>
    </message>
    <message>
        <source>changed edge devices</source>
        <translation>边缘设备有改动</translation>
    </message>
    <message>
        <source>There is no repair of %1</source>
        <translation>%1 未修复</translation>
    </message>
    <message>
        <source>The repair of %1 came at %2</source>
        <translation>%1 在 %2 时修复</translation>
    </message>
    <message>
        <source>%1 at %2 times the speed</source>
        <translation>%1 的速度变为 %2 倍</translation>
    </message>
</context>
<context>
    <name>SafeguardWords</name>
    <message>
        <source>A task that fails gets %1 attempts; the first retry waits %2, each further one %3 times as long</source>
        <translation>失败的任务最多尝试 %1 次；首次重试前等待 %2，之后的等待是前一回的 %3 倍</translation>
    </message>
    <message>
        <source>An attempt that is lost with its node is not counted.</source>
        <translation>因节点宕机而中断的尝试不计入次数。</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>抖动</translation>
    </message>
    <message>
        <source>no jitter</source>
        <translation>不加抖动</translation>
    </message>
    <message>
        <source>full jitter</source>
        <translation>加完全抖动</translation>
    </message>
    <message>
        <source>equal jitter</source>
        <translation>加等量抖动</translation>
    </message>
    <message>
        <source>decorrelated jitter</source>
        <translation>加去相关抖动</translation>
    </message>
    <message>
        <source>proportional jitter</source>
        <translation>加比例抖动</translation>
    </message>
    <message>
        <source>any time</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Preset: %1</source>
        <translation>预设：%1</translation>
    </message>
    <message>
        <source>not limited</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>The waits have %1 of %2</source>
        <translation>等待时间 %1，幅度 %2</translation>
    </message>
    <message>
        <source>The waits have %1</source>
        <translation>等待时间 %1</translation>
    </message>
    <message>
        <source>After a timeout</source>
        <translation>超时之后</translation>
    </message>
    <message>
        <source>is stopped</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>After the last attempt</source>
        <translation>最后一次尝试之后</translation>
    </message>
    <message>
        <source>ends the run</source>
        <translation>运行结束</translation>
    </message>
    <message>
        <source>is dropped</source>
        <translation>丢弃该任务</translation>
    </message>
    <message>
        <source>Corrupt results %1</source>
        <translation>损坏的结果 %1</translation>
    </message>
    <message>
        <source>Corrupt results in a vote</source>
        <translation>投票中损坏的结果</translation>
    </message>
    <message>
        <source>differ from each other</source>
        <translation>各不相同</translation>
    </message>
    <message>
        <source>agree, and can win</source>
        <translation>彼此一致，可能胜出</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Percentile of measured runtimes: %1, once there are %2</source>
        <translation>实测运行时间的百分位：%1，至少需要 %2 个样本</translation>
    </message>
    <message>
        <source>Percentile of measured runtimes: %1</source>
        <translation>实测运行时间的百分位：%1</translation>
    </message>
    <message>
        <source>Fixed time for all tasks: %1</source>
        <translation>对所有任务的固定时间：%1</translation>
    </message>
    <message>
        <source>Results are %1</source>
        <translation>结果 %1</translation>
    </message>
    <message>
        <source>Checksums</source>
        <translation>校验和</translation>
    </message>
    <message>
        <source>not checked</source>
        <translation>不做校验</translation>
    </message>
    <message>
        <source>checked by a checksum</source>
        <translation>用校验和检查</translation>
    </message>
    <message>
        <source>That takes %1, and %2 of the computing</source>
        <translation>每次耗时 %1，另加计算时间的 %2</translation>
    </message>
    <message>
        <source>Outputs are read for it at %1</source>
        <translation>校验时读取输出的速率为 %1</translation>
    </message>
    <message>
        <source>any speed</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>It catches %1 of the corrupt results</source>
        <translation>能发现 %1 的损坏结果</translation>
    </message>
    <message>
        <source>Tasks write %1</source>
        <translation>任务 %1</translation>
    </message>
    <message>
        <source>Tasks write %1 of %3; each takes %2</source>
        <translation>任务 %1，间隔 %3，每次耗时 %2</translation>
    </message>
    <message>
        <source>Tasks write %1; each takes %2</source>
        <translation>任务 %1，每次耗时 %2</translation>
    </message>
    <message>
        <source>Size of a checkpoint</source>
        <translation>检查点的大小</translation>
    </message>
    <message>
        <source>a stated size</source>
        <translation>指定的大小</translation>
    </message>
    <message>
        <source>the size of the task&apos;s memory</source>
        <translation>任务内存的大小</translation>
    </message>
    <message>
        <source>A checkpoint has %1</source>
        <translation>检查点取 %1</translation>
    </message>
    <message>
        <source>A checkpoint has %1: %2</source>
        <translation>检查点取 %1：%2</translation>
    </message>
    <message>
        <source>It is kept on %1</source>
        <translation>保存在 %1</translation>
    </message>
    <message>
        <source>Node of the checkpoints</source>
        <translation>保存检查点的节点</translation>
    </message>
    <message>
        <source>the storage node</source>
        <translation>存储节点</translation>
    </message>
    <message>
        <source>Tasks save %1</source>
        <translation>任务 %1</translation>
    </message>
    <message>
        <source>Coordination</source>
        <translation>协调方式</translation>
    </message>
    <message>
        <source>each on its own</source>
        <translation>各自保存</translation>
    </message>
    <message>
        <source>together, and roll back together</source>
        <translation>一起保存，一起回滚</translation>
    </message>
    <message>
        <source>At its end a task %1</source>
        <translation>任务结束时 %1</translation>
    </message>
    <message>
        <source>Last checkpoint</source>
        <translation>最后一个检查点</translation>
    </message>
    <message>
        <source>does not save</source>
        <translation>不保存</translation>
    </message>
    <message>
        <source>saves, too</source>
        <translation>也保存</translation>
    </message>
    <message>
        <source>Time between failures in the formula: %1</source>
        <translation>公式中的故障间隔：%1</translation>
    </message>
    <message>
        <source>as planned</source>
        <translation>按故障方案</translation>
    </message>
    <message>
        <source>When a result is lost, %1</source>
        <translation>结果丢失时，%1</translation>
    </message>
    <message>
        <source>Lineage</source>
        <translation>血缘</translation>
    </message>
    <message>
        <source>its workload starts again</source>
        <translation>整个工作负载从头开始</translation>
    </message>
    <message>
        <source>Failure detector</source>
        <translation>故障检测器</translation>
    </message>
    <message>
        <source>The failure detector is %1</source>
        <translation>故障检测器为 %1</translation>
    </message>
    <message>
        <source>Schedulers know of a crash at once.</source>
        <translation>调度器立刻得知崩溃。</translation>
    </message>
    <message>
        <source>They act when a node is %1</source>
        <translation>节点 %1 时即采取行动</translation>
    </message>
    <message>
        <source>Verdict</source>
        <translation>判定</translation>
    </message>
    <message>
        <source>declared dead</source>
        <translation>被宣告宕机</translation>
    </message>
    <message>
        <source>merely suspected</source>
        <translation>疑似故障</translation>
    </message>
    <message>
        <source>no node</source>
        <translation>集群之外</translation>
    </message>
    <message>
        <source>Node of the scheduler</source>
        <translation>调度器所在的节点</translation>
    </message>
    <message>
        <source>The scheduler runs on %1</source>
        <translation>调度器位于 %1</translation>
    </message>
    <message>
        <source>On a node it can fail, and have a standby.</source>
        <translation>运行在节点上的调度器会故障，也可以有备用调度器。</translation>
    </message>
    <message>
        <source>A successor takes over after %1</source>
        <translation>后继调度器在 %1 后接管</translation>
    </message>
    <message>
        <source>A successor takes over %1</source>
        <translation>后继者接管：%1</translation>
    </message>
    <message>
        <source>at no time</source>
        <translation>不发生</translation>
    </message>
    <message>
        <source>The queue holds %1 tasks, and each may wait %2</source>
        <translation>队列容纳 %1 个任务，等待时间的上限为 %2</translation>
    </message>
    <message>
        <source>any number of</source>
        <translation>任意多</translation>
    </message>
    <message>
        <source>A full queue sheds %1</source>
        <translation>队列满时丢弃 %1</translation>
    </message>
    <message>
        <source>Order of shedding</source>
        <translation>丢弃的次序</translation>
    </message>
    <message>
        <source>the newest task</source>
        <translation>最新的任务</translation>
    </message>
    <message>
        <source>the oldest task</source>
        <translation>最早的任务</translation>
    </message>
    <message>
        <source>the lowest priority</source>
        <translation>优先级最低的任务</translation>
    </message>
    <message>
        <source>A task that is shed %1</source>
        <translation>任务被丢弃后 %1</translation>
    </message>
    <message>
        <source>After shedding</source>
        <translation>丢弃之后</translation>
    </message>
    <message>
        <source>Giving up</source>
        <translation>放弃任务</translation>
    </message>
    <message>
        <source>never given up</source>
        <translation>从不放弃</translation>
    </message>
    <message>
        <source>given up at its deadline</source>
        <translation>到截止时间即放弃</translation>
    </message>
    <message>
        <source>given up once it cannot meet its deadline</source>
        <translation>赶不上截止时间即放弃</translation>
    </message>
    <message>
        <source>A task is %1</source>
        <translation>任务 %1</translation>
    </message>
    <message>
        <source>Tasks without a deadline have %1 from their release</source>
        <translation>没有截止时间的任务，自释放起的时限为 %1</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>预设</translation>
    </message>
    <message>
        <source>Retry budget</source>
        <translation>重试预算</translation>
    </message>
    <message>
        <source>no budget</source>
        <translation>没有预算</translation>
    </message>
    <message>
        <source>a budget</source>
        <translation>有预算</translation>
    </message>
    <message>
        <source>Retries have %1</source>
        <translation>重试 %1</translation>
    </message>
    <message>
        <source>the whole run</source>
        <translation>整个运行</translation>
    </message>
    <message>
        <source>Circuit breaker</source>
        <translation>熔断器</translation>
    </message>
    <message>
        <source>no circuit breaker</source>
        <translation>不用熔断器</translation>
    </message>
    <message>
        <source>a circuit breaker</source>
        <translation>使用熔断器</translation>
    </message>
    <message>
        <source>There is %1</source>
        <translation>熔断：%1</translation>
    </message>
    <message>
        <source>While it is open</source>
        <translation>断开期间</translation>
    </message>
    <message>
        <source>fail at once</source>
        <translation>立即失败</translation>
    </message>
    <message>
        <source>wait for it</source>
        <translation>等待恢复</translation>
    </message>
    <message>
        <source>checkpoints at a fixed interval</source>
        <translation>按固定间隔写检查点</translation>
    </message>
    <message>
        <source>checkpoints at Young&apos;s interval</source>
        <translation>按 Young 间隔写检查点</translation>
    </message>
    <message>
        <source>checkpoints at Daly&apos;s interval</source>
        <translation>按 Daly 间隔写检查点</translation>
    </message>
    <message>
        <source>no checkpoints</source>
        <translation>不写检查点</translation>
    </message>
    <message>
        <source>Checkpoints</source>
        <translation>检查点</translation>
    </message>
    <message>
        <source>no standby</source>
        <translation>无</translation>
    </message>
    <message>
        <source>a cold standby</source>
        <translation>冷备</translation>
    </message>
    <message>
        <source>a warm standby</source>
        <translation>温备</translation>
    </message>
    <message>
        <source>a hot standby</source>
        <translation>热备</translation>
    </message>
    <message>
        <source>Standby</source>
        <translation>备用调度器</translation>
    </message>
    <message>
        <source>It has %1</source>
        <translation>备用调度器：%1</translation>
    </message>
    <message>
        <source>It has %1 on %2</source>
        <translation>备用调度器：%1，位于 %2</translation>
    </message>
    <message>
        <source>Node of the standby</source>
        <translation>备用调度器所在的节点</translation>
    </message>
    <message>
        <source>any node</source>
        <translation>任意节点</translation>
    </message>
    <message>
        <source>A cold one starts in %1; unless it is hot, it loads for %2</source>
        <translation>冷备启动需 %1；除热备外，加载状态需 %2</translation>
    </message>
    <message>
        <source>The nodes find it after %1</source>
        <translation>节点在 %1 后找到它</translation>
    </message>
    <message>
        <source>The longest backoff is %1</source>
        <translation>最长退避时间为 %1</translation>
    </message>
    <message>
        <source>An attempt may take %1</source>
        <translation>每次尝试的时限为 %1</translation>
    </message>
    <message>
        <source>An attempt may take %1; then it %2</source>
        <translation>每次尝试的时限为 %1，超时后 %2</translation>
    </message>
    <message>
        <source>keeps running, unused</source>
        <translation>继续运行，结果作废</translation>
    </message>
    <message>
        <source>A task that fails permanently %1</source>
        <translation>任务最终失败时 %1</translation>
    </message>
    <message>
        <source>A task runs as %1 replica</source>
        <translation>每个任务运行 %1 个副本</translation>
    </message>
    <message>
        <source>A task runs as %1 replicas, of which %2 must agree</source>
        <translation>每个任务运行 %1 个副本，其中 %2 个的结果必须一致</translation>
    </message>
    <message>
        <source>Speculative attempts of a slow task: %1</source>
        <translation>慢任务的推测执行次数：%1</translation>
    </message>
    <message>
        <source>A speculative attempt starts after %1 times the percentile</source>
        <translation>用时超过百分位数的 %1 倍后启动推测执行</translation>
    </message>
    <message>
        <source>A speculative attempt starts after %1 times the fixed time</source>
        <translation>用时超过固定时间的 %1 倍后启动推测执行</translation>
    </message>
    <message>
        <source>A speculative attempt starts after %1 times the expected runtime</source>
        <translation>用时超过预期运行时间的 %1 倍后启动推测执行</translation>
    </message>
    <message>
        <source>Restoring it takes %1</source>
        <translation>从检查点恢复耗时 %1</translation>
    </message>
    <message>
        <source>it is recomputed from its lineage</source>
        <translation>按血缘重新计算</translation>
    </message>
    <message>
        <source>Schedulers rely on the detector on %1</source>
        <translation>调度器以 %1 的判断为准</translation>
    </message>
    <message>
        <source>Node of the detector</source>
        <translation>负责检测的节点</translation>
    </message>
    <message>
        <source>the default node</source>
        <translation>默认节点</translation>
    </message>
    <message>
        <source>is retried</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Retries have %1: %2 plus %3 of the first attempts within %4</source>
        <translation>重试 %1：%4 内 %2 次，另加首次尝试数的 %3</translation>
    </message>
    <message>
        <source>There is %1. It opens after %2 failures within %3, for %4; meanwhile attempts %5</source>
        <translation>熔断：%1，%3 内失败 %2 次则断开 %4，其间的尝试 %5</translation>
    </message>
    <message>
        <source>It detects the failure after %1 and is elected after %2</source>
        <translation>%1 后发现故障，再过 %2 当选</translation>
    </message>
</context>
<context>
    <name>SaveDialog</name>
    <message>
        <source>%1 Choose another name.</source>
        <translation>%1 请换一个名称。</translation>
    </message>
    <message>
        <source>Changed by another program</source>
        <translation>已被其他程序修改</translation>
    </message>
    <message>
        <source>%1 has been changed by another program since it was opened or saved here.</source>
        <translation>在此处打开或保存 %1 之后，其他程序修改了它。</translation>
    </message>
    <message>
        <source>Saving it now would lose those changes.</source>
        <translation>现在保存会丢失那些修改。</translation>
    </message>
    <message>
        <source>Save &amp;anyway</source>
        <translation>仍然保存(&amp;A)</translation>
    </message>
    <message>
        <source>Save &amp;as…</source>
        <translation>另存为(&amp;S)…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>%1 already exists. Replace it?</source>
        <translation>%1 已经存在。要替换它吗？</translation>
    </message>
</context>
<context>
    <name>ScheduleSource</name>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>Reading the run … %1 %</source>
        <translation>正在读取运行… %1%</translation>
    </message>
    <message>
        <source>computes now</source>
        <translation>正在计算</translation>
    </message>
    <message>
        <source>still to come</source>
        <translation>尚未开始</translation>
    </message>
    <message>
        <source>receives data</source>
        <translation>接收数据</translation>
    </message>
    <message>
        <source>checkpoint</source>
        <translation>检查点</translation>
    </message>
    <message>
        <source>pale: not on the critical path</source>
        <translation>浅色：不在关键路径上</translation>
    </message>
    <message>
        <source>idle for %1</source>
        <translation>空闲 %1</translation>
    </message>
    <message>
        <source>%1 is slower here</source>
        <translation>%1 在这里更慢</translation>
    </message>
    <message>
        <source>%1 waits for data</source>
        <translation>%1 等待数据</translation>
    </message>
    <message>
        <source>%1 starts late</source>
        <translation>%1 开始得晚</translation>
    </message>
    <message>
        <source>one task after the other</source>
        <translation>任务逐个运行</translation>
    </message>
    <message>
        <source>%1 waits</source>
        <translation>%1 在等待</translation>
    </message>
    <message>
        <source>pale: still to come, or not on the critical path</source>
        <translation>浅色：尚未开始，或不在关键路径上</translation>
    </message>
</context>
<context>
    <name>ScheduleText</name>
    <message numerus="yes">
        <source>%n part(s) on %1</source>
        <translation>
            <numerusform>共 %n 份，在 %1 上</numerusform>
        </translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>在 %1 上</translation>
    </message>
    <message>
        <source>computes on %1, without a task</source>
        <translation>在 %1 上计算，不属于任何任务</translation>
    </message>
    <message>
        <source>stopped: another task of its group failed</source>
        <translation>已停止：同组的另一个任务失败</translation>
    </message>
    <message>
        <source>stopped: its scheduler was lost</source>
        <translation>已停止：调度器宕机</translation>
    </message>
    <message>
        <source>stopped by the system</source>
        <translation>被系统停止</translation>
    </message>
    <message>
        <source>stopped: another attempt was first</source>
        <translation>已停止：另一次尝试先完成</translation>
    </message>
    <message>
        <source>lost with all its parts</source>
        <translation>各份一起丢失</translation>
    </message>
    <message>
        <source>lost on %1</source>
        <translation>在 %1 上丢失</translation>
    </message>
    <message>
        <source>its result was lost when %1 went down at %2</source>
        <translation>%1 在 %2 宕机，它的结果随之丢失</translation>
    </message>
    <message>
        <source>its result was lost</source>
        <translation>结果已丢失</translation>
    </message>
    <message>
        <source>wrong input</source>
        <translation>输入错误</translation>
    </message>
    <message>
        <source>corrupt, caught</source>
        <translation>已损坏，被发现</translation>
    </message>
    <message>
        <source>vote %1 of %2</source>
        <translation>第 %1 票，需 %2 票</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>stopped at %1</source>
        <translation>在 %1 时停止</translation>
    </message>
    <message>
        <source>its group failed</source>
        <translation>同组任务失败</translation>
    </message>
    <message>
        <source>scheduler lost</source>
        <translation>调度器宕机</translation>
    </message>
    <message>
        <source>%1 saved</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>已超时</translation>
    </message>
    <message>
        <source>receives data</source>
        <translation>接收数据</translation>
    </message>
    <message>
        <source>submitted at %1, waited %2</source>
        <translation>%1 提交，等待了 %2</translation>
    </message>
    <message>
        <source>attempt %L1, begun while another one ran</source>
        <translation>第 %L1 次尝试，开始时另一次尝试还在执行</translation>
    </message>
    <message>
        <source>attempt %L1</source>
        <translation>第 %L1 次尝试</translation>
    </message>
    <message numerus="yes">
        <source>%Ln task(s) done</source>
        <translation>
            <numerusform>完成 %Ln 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>slots %1 busy</source>
        <translation>槽位利用率 %1</translation>
    </message>
    <message>
        <source>cores %1 busy</source>
        <translation>核心利用率 %1</translation>
    </message>
    <message>
        <source>%1 of data arrived</source>
        <translation>送达 %1 数据</translation>
    </message>
    <message>
        <source>%1 of this work is lost</source>
        <translation>其中 %1 的计算作废</translation>
    </message>
    <message>
        <source>computes</source>
        <translation>计算</translation>
    </message>
    <message>
        <source>done again</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>waiting for data</source>
        <translation>接收输入</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>a program computes</source>
        <translation>程序在计算</translation>
    </message>
    <message>
        <source>did not run</source>
        <translation>没有运行</translation>
    </message>
    <message numerus="yes">
        <source>%Ln result(s)</source>
        <translation>
            <numerusform>%Ln 个结果</numerusform>
        </translation>
    </message>
    <message>
        <source>the result of %1</source>
        <translation>%1 的结果</translation>
    </message>
    <message>
        <source>the results of %1</source>
        <translation>%1 的结果</translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s)</source>
        <translation>
            <numerusform>%Ln 次尝试</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln running task(s)</source>
        <translation>
            <numerusform>%Ln 个运行中的任务</numerusform>
        </translation>
    </message>
    <message>
        <source>the unfinished %1</source>
        <translation>未完成的 %1</translation>
    </message>
    <message>
        <source>Lost: %1.</source>
        <translation>丢失：%1。</translation>
    </message>
    <message>
        <source>Lost in %1 crashes: %2.</source>
        <translation>%1 次崩溃共丢失：%2。</translation>
    </message>
    <message>
        <source>%1 of work is done again.</source>
        <translation>%1 的计算需要重做。</translation>
    </message>
    <message>
        <source>%1 of work is lost.</source>
        <translation>%1 的计算作废。</translation>
    </message>
    <message>
        <source>Summed over the cores, %1</source>
        <translation>各核心合计 %1</translation>
    </message>
    <message>
        <source>lost: %1, %2 of work</source>
        <translation>丢失：%1，共 %2 的计算</translation>
    </message>
    <message>
        <source>lost in %1 crashes: %2 of work</source>
        <translation>%1 次崩溃共丢失 %2 的计算</translation>
    </message>
    <message>
        <source>Lost with %1: %2.</source>
        <translation>随 %1 丢失：%2。</translation>
    </message>
    <message>
        <source>lost with %1: %2, %3 of work</source>
        <translation>随 %1 丢失：%2，共 %3 的工作</translation>
    </message>
    <message>
        <source>holds a slot of %1 until its inputs arrive</source>
        <translation>占用 %1 的一个槽位，正在接收输入</translation>
    </message>
    <message>
        <source>the attempt has timed out, so its result will be discarded</source>
        <translation>该尝试已超时，其结果将被丢弃</translation>
    </message>
    <message>
        <source>replica</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>speculative attempt</source>
        <translation>推测执行</translation>
    </message>
    <message>
        <source>resumes from %1</source>
        <translation>从 %1 处继续</translation>
    </message>
    <message>
        <source>checkpoint at %1, %2 done</source>
        <translation>检查点位于 %1，已完成 %2</translation>
    </message>
</context>
<context>
    <name>SchedulerNames</name>
    <message>
        <source>whole systems</source>
        <translation>完整系统</translation>
    </message>
</context>
<context>
    <name>SchedulerWords</name>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Write a whole number.</source>
        <translation>请输入整数。</translation>
    </message>
    <message>
        <source>Random choices start from seed %1</source>
        <translation>随机种子为 %1</translation>
    </message>
    <message>
        <source>Estimates</source>
        <translation>耗时估计</translation>
    </message>
    <message>
        <source>Its estimates of task times are %1</source>
        <translation>任务耗时的估计方式为 %1</translation>
    </message>
    <message>
        <source>It sees the cluster as it was %1 ago</source>
        <translation>它看到的是 %1 之前的集群</translation>
    </message>
    <message>
        <source>Inputs are fetched %1</source>
        <translation>输入数据 %1 获取</translation>
    </message>
    <message>
        <source>Fetching</source>
        <translation>获取输入</translation>
    </message>
    <message>
        <source>on assignment</source>
        <translation>在分配时</translation>
    </message>
    <message>
        <source>ahead</source>
        <translation>提前</translation>
    </message>
    <message>
        <source>Equal workloads get cores %1</source>
        <translation>同级的工作负载 %1 核心</translation>
    </message>
    <message>
        <source>Sharing of cores</source>
        <translation>核心共享</translation>
    </message>
    <message>
        <source>in fair shares</source>
        <translation>公平共享</translation>
    </message>
    <message>
        <source>in list order</source>
        <translation>按列表次序获得</translation>
    </message>
    <message>
        <source>The workload is submitted at %1</source>
        <translation>工作负载在 %1 时提交</translation>
    </message>
    <message>
        <source>Its priority is %1</source>
        <translation>优先级为 %1</translation>
    </message>
    <message>
        <source>It may use %1 cores at a time</source>
        <translation>可同时使用 %1 个核心</translation>
    </message>
    <message>
        <source>all</source>
        <translation>任意多</translation>
    </message>
    <message>
        <source>never</source>
        <translation>永不</translation>
    </message>
    <message>
        <source>A decision takes %1</source>
        <translation>每次决策耗时 %1</translation>
    </message>
    <message>
        <source>A report from a node takes %1</source>
        <translation>节点汇报耗时 %1</translation>
    </message>
    <message>
        <source>Starting a task takes %1</source>
        <translation>启动任务耗时 %1</translation>
    </message>
    <message>
        <source>Starting a transfer takes %1</source>
        <translation>启动传输耗时 %1</translation>
    </message>
    <message>
        <source>as for all</source>
        <translation>同整体设置</translation>
    </message>
    <message>
        <source>A command to a node takes %1</source>
        <translation>向节点下达指令耗时 %1</translation>
    </message>
</context>
<context>
    <name>SentenceList</name>
    <message>
        <source>%1. %2</source>
        <translation>%1。%2</translation>
    </message>
</context>
<context>
    <name>ServiceAnswersWording</name>
    <message numerus="yes">
        <source>%Ln instance(s)</source>
        <translation>
            <numerusform>%Ln 个实例</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the mean latency of %Ln request(s)</source>
        <translation>
            <numerusform>%Ln 个请求的平均延迟</numerusform>
        </translation>
    </message>
    <message>
        <source>Formula</source>
        <translation>公式</translation>
    </message>
    <message>
        <source>mean latency</source>
        <translation>平均延迟</translation>
    </message>
    <message>
        <source>Erlang&apos;s formula, for one queue in each tier</source>
        <translation>Erlang 公式，假定每层只有一个队列</translation>
    </message>
    <message>
        <source>of the same requests</source>
        <translation>使用相同的请求</translation>
    </message>
    <message>
        <source>In the real run, each worker is a thread, which sleeps or computes for each step.</source>
        <translation>在实际运行中，每个工作进程是一个线程，它为每个步骤休眠或计算。</translation>
    </message>
    <message>
        <source>A step that computes classifies an image, which took %1 beforehand.</source>
        <translation>需要计算的步骤会对一张图像分类，事先测得耗时 %1。</translation>
    </message>
    <message>
        <source>On the scenario&apos;s cluster, the mean latency is %1.</source>
        <translation>在场景的集群上，平均延迟为 %1。</translation>
    </message>
    <message>
        <source>1/%1 of the load</source>
        <translation>负载的 1/%1</translation>
    </message>
    <message>
        <source>Take 1/%1 of the load</source>
        <translation>只运行负载的 1/%1</translation>
    </message>
    <message>
        <source>What the formula leaves out.</source>
        <translation>公式忽略的部分。</translation>
    </message>
    <message>
        <source>Spikes, a queue at each instance, timeouts, failures and chance.</source>
        <translation>高峰、各实例自己的队列、超时、故障和随机性。</translation>
    </message>
    <message>
        <source>Steps took longer.</source>
        <translation>步骤耗时更长。</translation>
    </message>
    <message>
        <source>Steps were faster.</source>
        <translation>步骤更快。</translation>
    </message>
    <message>
        <source>Smaller differences.</source>
        <translation>较小的差异。</translation>
    </message>
    <message>
        <source>Requests queued for longer.</source>
        <translation>请求排队更久。</translation>
    </message>
    <message>
        <source>Requests queued for less time.</source>
        <translation>请求排队更短。</translation>
    </message>
    <message>
        <source>a thread for each worker</source>
        <translation>每个工作进程一个线程</translation>
    </message>
</context>
<context>
    <name>ServiceTraits</name>
    <message numerus="yes">
        <source>%Ln instance(s)</source>
        <translation>
            <numerusform>%Ln 个实例</numerusform>
        </translation>
    </message>
    <message>
        <source>Number of instances</source>
        <translation>实例数</translation>
    </message>
    <message>
        <source>Click an instance to inspect its node.</source>
        <translation>点击实例可查看其节点。</translation>
    </message>
    <message>
        <source>The system %1 runs these tiers. Change them in Watch, by their parameters or as text.</source>
        <translation>系统 %1 运行这些层级。可在“观看”中、通过参数或以文本方式修改。</translation>
    </message>
</context>
<context>
    <name>ServingAnswersWording</name>
    <message numerus="yes">
        <source>%Ln replica(s)</source>
        <translation>
            <numerusform>%Ln 个副本</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the mean latency of %Ln request(s)</source>
        <translation>
            <numerusform>%Ln 个请求的平均延迟</numerusform>
        </translation>
    </message>
    <message>
        <source>Formula</source>
        <translation>公式</translation>
    </message>
    <message>
        <source>mean latency</source>
        <translation>平均延迟</translation>
    </message>
    <message>
        <source>calibrated to this computer</source>
        <translation>按本机测得的数值</translation>
    </message>
    <message>
        <source>In the real run, each replica is a thread and each request is an image to classify.</source>
        <translation>在实际运行中，每个副本是一个线程，每个请求是一张待识别的图像。</translation>
    </message>
    <message>
        <source>Before the run, a batch took %1 plus %2 for each image. The formula and the simulation use these times.</source>
        <translation>运行前测得每个批次用时 %1，每张图像另加 %2。公式和仿真使用这些时间。</translation>
    </message>
    <message>
        <source>On the scenario&apos;s cluster, the mean latency is %1.</source>
        <translation>在场景中的集群上，平均延迟为 %1。</translation>
    </message>
    <message>
        <source>the first 1/%1 of the requests</source>
        <translation>前 1/%1 的请求</translation>
    </message>
    <message>
        <source>Take the first 1/%1 of the requests</source>
        <translation>只取前 1/%1 的请求</translation>
    </message>
    <message>
        <source>What the formula leaves out.</source>
        <translation>公式没有计入的部分。</translation>
    </message>
    <message>
        <source>The actual arrivals, the router and failures.</source>
        <translation>实际到达时刻、路由和故障。</translation>
    </message>
    <message>
        <source>Smaller differences.</source>
        <translation>其他较小的差额。</translation>
    </message>
    <message>
        <source>%1 per request, against %2 in the simulation.</source>
        <translation>每个请求 %1，仿真中为 %2。</translation>
    </message>
    <message>
        <source>Batches took longer.</source>
        <translation>批次用时更长。</translation>
    </message>
    <message>
        <source>Batches were faster.</source>
        <translation>批次用时更短。</translation>
    </message>
    <message>
        <source>Requests queued for longer.</source>
        <translation>请求排队更久。</translation>
    </message>
    <message>
        <source>Requests queued for less time.</source>
        <translation>请求排队时间更短。</translation>
    </message>
</context>
<context>
    <name>ServingTraits</name>
    <message numerus="yes">
        <source>%Ln worker(s)</source>
        <translation>
            <numerusform>%Ln 个工作进程</numerusform>
        </translation>
    </message>
    <message>
        <source>Number of workers</source>
        <translation>工作进程数</translation>
    </message>
    <message>
        <source>Point at a request to see its latencies, or click it to inspect its replica.</source>
        <translation>指向请求可查看其延迟，点击可查看它所在的副本。</translation>
    </message>
    <message>
        <source>This job sends requests to a model, which the system %1 serves. Change it by its parameters.</source>
        <translation>此作业向模型发送请求，由系统 %1 提供服务。请通过参数修改它。</translation>
    </message>
</context>
<context>
    <name>SliderText</name>
    <message>
        <source>The cluster comes from a file; this cannot be changed here.</source>
        <translation>集群来自文件，不能在这里更改。</translation>
    </message>
    <message>
        <source>This kind of cluster has no single number of nodes.</source>
        <translation>这种集群的节点数不是单一的数值。</translation>
    </message>
    <message>
        <source>This kind of cluster has no bandwidth to change.</source>
        <translation>这种集群没有可更改的带宽。</translation>
    </message>
    <message>
        <source>Bandwidth ×</source>
        <translation>带宽 ×</translation>
    </message>
    <message>
        <source>Task cost ×</source>
        <translation>任务耗时 ×</translation>
    </message>
    <message>
        <source>Nodes in a rack</source>
        <translation>每个机架的节点数</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>How many nodes compute</source>
        <translation>参与计算的节点数</translation>
    </message>
    <message>
        <source>A node fails every</source>
        <translation>平均无故障时间</translation>
    </message>
    <message>
        <source>never</source>
        <translation>无法完成</translation>
    </message>
    <message>
        <source>The scenario no longer has this number.</source>
        <translation>场景里已经没有这个数了。</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>未设置</translation>
    </message>
    <message>
        <source>By the formula, with a failure every %1. Young&apos;s interval is %2, Daly&apos;s %3.</source>
        <translation>按公式算出，每 %1 故障一次。Young 间隔为 %2，Daly 间隔为 %3。</translation>
    </message>
    <message>
        <source>Multiplies the bandwidth of every link</source>
        <translation>所有链路带宽的倍数</translation>
    </message>
    <message>
        <source>Multiplies the duration of every task</source>
        <translation>所有任务耗时的倍数</translation>
    </message>
    <message>
        <source>Mean time to failure (MTTF) of every node; a repair takes a tenth of that</source>
        <translation>每个节点的平均无故障时间（MTTF）；修复时间为其十分之一</translation>
    </message>
</context>
<context>
    <name>StageRows</name>
    <message numerus="yes">
        <source>%Ln task(s)</source>
        <translation>
            <numerusform>%Ln 个任务</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>另有 %Ln 个</numerusform>
        </translation>
    </message>
    <message>
        <source>it failed</source>
        <translation>已失败</translation>
    </message>
    <message numerus="yes">
        <source>%Ln task(s) done, busy for %1 on average</source>
        <translation>
            <numerusform>已完成 %Ln 个任务，平均忙碌 %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The slowest, %1, was busy for %2. A click selects it.</source>
        <translation>最慢的是 %1，忙碌了 %2。单击可选中它。</translation>
    </message>
    <message>
        <source>resubmitted</source>
        <translation>重新提交</translation>
    </message>
</context>
<context>
    <name>StorageText</name>
    <message>
        <source>%1, block %2</source>
        <translation>%1，第 %2 个数据块</translation>
    </message>
    <message>
        <source>written on %1</source>
        <translation>已写入 %1</translation>
    </message>
    <message>
        <source>moved to %1, from %2</source>
        <translation>已从 %2 移到 %1</translation>
    </message>
    <message>
        <source>deleted on %1, with its file</source>
        <translation>已随文件从 %1 删除</translation>
    </message>
    <message>
        <source>destroyed on %1</source>
        <translation>在 %1 上被毁</translation>
    </message>
    <message>
        <source>corrupt on %1, unnoticed</source>
        <translation>在 %1 上损坏，尚未发现</translation>
    </message>
    <message>
        <source>deleted on %1: its checksum is wrong</source>
        <translation>已从 %1 删除：校验和不符</translation>
    </message>
    <message>
        <source>reading</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>reading parity</source>
        <translation>读取校验块</translation>
    </message>
    <message>
        <source>writing</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>repair</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>balancing</source>
        <translation>均衡</translation>
    </message>
    <message>
        <source>begins</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>is done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>sends no more heartbeats</source>
        <translation>不再发送心跳</translation>
    </message>
    <message>
        <source>is stale: clients avoid it</source>
        <translation>已过期：客户端会避开它</translation>
    </message>
    <message>
        <source>is the name server</source>
        <translation>成为 NameNode</translation>
    </message>
    <message>
        <source>begins to write it</source>
        <translation>开始写入</translation>
    </message>
    <message>
        <source>has written it</source>
        <translation>已写完</translation>
    </message>
    <message>
        <source>could not write it</source>
        <translation>未能写入</translation>
    </message>
    <message>
        <source>begins to read it</source>
        <translation>开始读取</translation>
    </message>
    <message>
        <source>has read it</source>
        <translation>已读完</translation>
    </message>
    <message>
        <source>has read it, with corrupt data</source>
        <translation>已读完，但数据已损坏</translation>
    </message>
    <message>
        <source>could not read it</source>
        <translation>未能读取</translation>
    </message>
    <message>
        <source>re-replicated on %1, from %2</source>
        <translation>已从 %2 重新复制到 %1</translation>
    </message>
    <message>
        <source>deleted on %1: over-replicated</source>
        <translation>已从 %1 删除：副本多余</translation>
    </message>
    <message>
        <source>permanently lost with %1</source>
        <translation>随 %1 永久丢失</translation>
    </message>
    <message>
        <source>is aborted</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>sends heartbeats again and reports its blocks</source>
        <translation>恢复心跳，并上报其数据块</translation>
    </message>
    <message>
        <source>is declared dead: its blocks are re-replicated</source>
        <translation>被判定失效：开始重新复制其数据块</translation>
    </message>
    <message>
        <source>is no longer the name server</source>
        <translation>不再是 NameNode</translation>
    </message>
    <message numerus="yes">
        <source>asks for it in %n request(s)</source>
        <translation>
            <numerusform>用 %n 个请求读取</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>sends it in %n request(s)</source>
        <translation>
            <numerusform>用 %n 个请求写入</numerusform>
        </translation>
    </message>
    <message>
        <source>waits for the store&apos;s limit of requests</source>
        <translation>因对象存储限流而等待</translation>
    </message>
    <message>
        <source>finds it in its cache</source>
        <translation>缓存命中</translation>
    </message>
    <message>
        <source>keeps it in its cache</source>
        <translation>放入缓存</translation>
    </message>
    <message>
        <source>drops it from its cache</source>
        <translation>移出缓存</translation>
    </message>
</context>
<context>
    <name>StorageWords</name>
    <message>
        <source>Kind of store</source>
        <translation>存储的类别</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>The store for data is %1</source>
        <translation>数据存储为 %1</translation>
    </message>
    <message>
        <source>Data nodes</source>
        <translation>数据节点</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>所有节点</translation>
    </message>
    <message>
        <source>The name server runs on %1</source>
        <translation>NameNode 运行在 %1</translation>
    </message>
    <message>
        <source>Name servers</source>
        <translation>NameNode</translation>
    </message>
    <message>
        <source>no node</source>
        <translation>集群之外</translation>
    </message>
    <message>
        <source>Further nodes, after commas, are its standbys.</source>
        <translation>逗号之后的节点是它的备用节点。</translation>
    </message>
    <message>
        <source>The inputs of the workflow %1, and it writes %2</source>
        <translation>工作流的输入 %1，并且 %2</translation>
    </message>
    <message>
        <source>Inputs in the store</source>
        <translation>存储中的输入</translation>
    </message>
    <message>
        <source>Tasks get the results of others %1</source>
        <translation>任务 %1 获取其他任务的结果</translation>
    </message>
    <message>
        <source>from the store alone</source>
        <translation>只从存储</translation>
    </message>
    <message>
        <source>stored files removed</source>
        <translation>移除存储的文件</translation>
    </message>
    <message>
        <source>read removed</source>
        <translation>移除读取</translation>
    </message>
    <message>
        <source>Add files</source>
        <translation>添加文件</translation>
    </message>
    <message>
        <source>Add a read</source>
        <translation>添加读取</translation>
    </message>
    <message>
        <source>a Reed–Solomon code</source>
        <translation>Reed–Solomon 纠删码</translation>
    </message>
    <message>
        <source>Redundancy</source>
        <translation>冗余方式</translation>
    </message>
    <message>
        <source>A block is kept in %2 %1</source>
        <translation>每个数据块保存 %2 份 %1</translation>
    </message>
    <message>
        <source>A block is kept in %1 of %2 units of data and %3 of parity</source>
        <translation>数据块采用 %1，%2 个数据单元加 %3 个校验单元</translation>
    </message>
    <message>
        <source>Results in the store</source>
        <translation>存储中的结果</translation>
    </message>
    <message>
        <source>no results</source>
        <translation>不写入结果</translation>
    </message>
    <message>
        <source>its final results</source>
        <translation>写入最终结果</translation>
    </message>
    <message>
        <source>all results</source>
        <translation>写入所有结果</translation>
    </message>
    <message>
        <source>Name of the files</source>
        <translation>文件的名字</translation>
    </message>
    <message>
        <source>%2 files %1 of %3 each are written at %4 by %5</source>
        <translation>%2 个文件 %1，每个 %3，在 %4 由 %5 写入</translation>
    </message>
    <message>
        <source>an earlier time</source>
        <translation>运行之前</translation>
    </message>
    <message>
        <source>Writer</source>
        <translation>写入方</translation>
    </message>
    <message>
        <source>any node</source>
        <translation>任意节点</translation>
    </message>
    <message>
        <source>%1 reads the files %2 at %3</source>
        <translation>%1 在 %3 时读取文件 %2</translation>
    </message>
    <message>
        <source>Reader</source>
        <translation>读取方</translation>
    </message>
    <message>
        <source>Without one, a result stays on the nodes that computed or fetched it, and is recomputed if they are lost.</source>
        <translation>没有存储时，结果留在产生或取过它的节点上；这些节点丢失后要重新计算。</translation>
    </message>
    <message>
        <source>The data are stored on %1</source>
        <translation>数据存放在 %1</translation>
    </message>
    <message>
        <source>are not stored there</source>
        <translation>不在存储中</translation>
    </message>
    <message>
        <source>are stored there</source>
        <translation>在存储中</translation>
    </message>
    <message>
        <source>Source of results</source>
        <translation>结果的传递方式</translation>
    </message>
    <message>
        <source>from their producers</source>
        <translation>从产生结果的节点</translation>
    </message>
    <message>
        <source>Other files take up space, and are repaired and read like the workflow&apos;s.</source>
        <translation>其他文件占用空间，和工作流的文件一样被修复和读取。</translation>
    </message>
    <message>
        <source>replicas</source>
        <translation>完整副本</translation>
    </message>
    <message>
        <source>At the start they are stored on %1</source>
        <translation>开始时存放在 %1</translation>
    </message>
</context>
<context>
    <name>StreamTraits</name>
    <message>
        <source>The system %1 runs these operators. Change them by their parameters or as text.</source>
        <translation>这些算子由系统 %1 运行。请通过参数或文本修改它们。</translation>
    </message>
</context>
<context>
    <name>StudyForm</name>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
</context>
<context>
    <name>SystemCharts</name>
    <message>
        <source>data read</source>
        <translation>读取的数据</translation>
    </message>
    <message>
        <source>data exchanged</source>
        <translation>交换的数据</translation>
    </message>
    <message>
        <source>data written</source>
        <translation>写出的数据</translation>
    </message>
    <message>
        <source>local disks</source>
        <translation>本地磁盘</translation>
    </message>
    <message>
        <source>mean of the nodes</source>
        <translation>各节点平均</translation>
    </message>
    <message>
        <source>running attempts</source>
        <translation>运行中的尝试</translation>
    </message>
    <message>
        <source>most on one node</source>
        <translation>单个节点最大</translation>
    </message>
</context>
<context>
    <name>SystemCosts</name>
    <message>
        <source>Its tasks compute %1 of their time.</source>
        <translation>任务有 %1 的时间在计算。</translation>
    </message>
    <message>
        <source>Its tasks spend %1 of their time %2.</source>
        <translation>任务有 %1 的时间用于%2。</translation>
    </message>
    <message>
        <source>“%1” has %2 of all task time.</source>
        <translation>“%1”占全部任务时间的 %2。</translation>
    </message>
    <message>
        <source>Its slowest task takes %1, the mean %2.</source>
        <translation>其中最慢的任务用时 %1，平均为 %2。</translation>
    </message>
    <message>
        <source>Re-executed tasks: %1, of which %2 had finished before.</source>
        <translation>重做的任务：%1，其中 %2 个此前已完成。</translation>
    </message>
    <message>
        <source>Re-executed tasks: %1.</source>
        <translation>重做的任务：%1。</translation>
    </message>
    <message>
        <source>Wasted attempts: %1 (%2).</source>
        <translation>浪费的尝试：%1（%2）。</translation>
    </message>
</context>
<context>
    <name>SystemRecordText</name>
    <message>
        <source>on %1</source>
        <translation>在 %1 上</translation>
    </message>
    <message>
        <source>all has arrived</source>
        <translation>已全部到达</translation>
    </message>
    <message>
        <source>stands for %1 equal flows</source>
        <translation>代表 %1 个相同的流</translation>
    </message>
    <message>
        <source>submitted</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>completed</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已跳过</translation>
    </message>
    <message numerus="yes">
        <source>%Ln task(s)</source>
        <translation>
            <numerusform>%Ln 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>attempt %1</source>
        <translation>第 %1 次尝试</translation>
    </message>
    <message>
        <source>freed</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>spilled to disk</source>
        <translation>已溢写到磁盘</translation>
    </message>
    <message>
        <source>read back</source>
        <translation>已回读</translation>
    </message>
</context>
<context>
    <name>TaskGroups</name>
    <message>
        <source>no wait</source>
        <translation>未等待</translation>
    </message>
    <message>
        <source>not stated</source>
        <translation>未指定</translation>
    </message>
    <message>
        <source>others</source>
        <translation>其他</translation>
    </message>
    <message numerus="yes">
        <source>%n other workload(s)</source>
        <translation>
            <numerusform>另外 %n 个工作负载</numerusform>
        </translation>
    </message>
    <message>
        <source>no kind</source>
        <translation>无类别</translation>
    </message>
    <message numerus="yes">
        <source>%n other kind(s)</source>
        <translation>
            <numerusform>另有 %n 类</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TaskKinds</name>
    <message>
        <source>gold item</source>
        <translation>金标准题</translation>
    </message>
</context>
<context>
    <name>TaskState</name>
    <message>
        <source>waiting</source>
        <translation>等待前驱</translation>
    </message>
    <message>
        <source>running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>to be retried</source>
        <translation>待重试</translation>
    </message>
    <message>
        <source>not added yet</source>
        <translation>尚未加入</translation>
    </message>
    <message>
        <source>waiting for a core</source>
        <translation>等待核心</translation>
    </message>
    <message>
        <source>waiting for data</source>
        <translation>接收输入</translation>
    </message>
</context>
<context>
    <name>TaskStory</name>
    <message>
        <source>%1 runs again, on %2</source>
        <translation>%1 正在 %2 上重新运行</translation>
    </message>
    <message>
        <source>%1 runs on %2</source>
        <translation>%1 正在 %2 上运行</translation>
    </message>
    <message>
        <source>%1 ran again, on %2</source>
        <translation>%1 已在 %2 上重新完成</translation>
    </message>
    <message>
        <source>%1 ran on %2</source>
        <translation>%1 已在 %2 上完成</translation>
    </message>
    <message>
        <source>%1 is to run again, on %2</source>
        <translation>%1 将在 %2 上重新运行</translation>
    </message>
    <message>
        <source>%1 is to run on %2</source>
        <translation>%1 将在 %2 上运行</translation>
    </message>
    <message>
        <source>%1 tasks</source>
        <translation>%1 个任务</translation>
    </message>
    <message>
        <source>%1 %2 tasks</source>
        <translation>%1 个 %2 任务</translation>
    </message>
    <message>
        <source>Its result was stored only on %1, which went down at %2, and %3 still needed it.</source>
        <translation>它的结果只存放在 %1 上，该节点在 %2 时宕机，而仍需要这个结果的有 %3。</translation>
    </message>
    <message>
        <source>Is it right?</source>
        <translation>结果正确吗？</translation>
    </message>
    <message>
        <source>Why was it dropped?</source>
        <translation>为什么被丢弃？</translation>
    </message>
    <message>
        <source>Why again?</source>
        <translation>为什么重做？</translation>
    </message>
    <message>
        <source>What happened?</source>
        <translation>发生了什么？</translation>
    </message>
    <message>
        <source>Why %1?</source>
        <translation>为什么是 %1？</translation>
    </message>
    <message>
        <source>Only a simulated run can be asked.</source>
        <translation>只有仿真才能说明调度理由。</translation>
    </message>
    <message>
        <source>%1 chose it. It is a part of another program, and cannot be asked here.</source>
        <translation>这是 %1 的选择。它属于另一个程序，无法在这里询问。</translation>
    </message>
    <message>
        <source>No decision is recorded for this placement.</source>
        <translation>这次分配没有决策记录。</translation>
    </message>
    <message>
        <source>At %1 the plan was repaired by this rule: %2.</source>
        <translation>%1 时按这条规则修补了调度方案：%2。</translation>
    </message>
    <message>
        <source>At %1 %2 chose it and named no rule.</source>
        <translation>%1 时 %2 选了它，但没有说明规则。</translation>
    </message>
    <message>
        <source>At %1 %2 chose it by this rule: %3.</source>
        <translation>%1 时 %2 按这条规则选了它：%3。</translation>
    </message>
    <message>
        <source>This cluster has no %1.</source>
        <translation>这个集群没有 %1。</translation>
    </message>
    <message>
        <source>Here %1 was down at %2.</source>
        <translation>这一次，%1 在 %2 时处于宕机状态。</translation>
    </message>
    <message>
        <source>Here %1 was not among the possible nodes at %2.</source>
        <translation>这一次，%1 在 %2 时不在可选节点之列。</translation>
    </message>
    <message>
        <source>This rule does not compare nodes.</source>
        <translation>这条规则不比较节点。</translation>
    </message>
    <message>
        <source>Here the rule compared %1: %2 on %3 against %4 on %5.</source>
        <translation>这一次，规则比较了“%1”：%3 为 %2，%5 为 %4。</translation>
    </message>
    <message>
        <source>Why not %1?</source>
        <translation>为什么不是 %1？</translation>
    </message>
    <message>
        <source>goes to %1, loads %2</source>
        <translation>分配到 %1，接收 %2</translation>
    </message>
    <message>
        <source>goes to %1</source>
        <translation>分配到 %1</translation>
    </message>
    <message>
        <source>also runs on %1</source>
        <translation>同时在 %1 上运行</translation>
    </message>
    <message>
        <source>runs again on %1</source>
        <translation>在 %1 上重新运行</translation>
    </message>
    <message>
        <source>runs on %1</source>
        <translation>在 %1 上运行</translation>
    </message>
    <message>
        <source>done on %1</source>
        <translation>在 %1 上完成</translation>
    </message>
    <message>
        <source>done; the result is on %1</source>
        <translation>完成，结果存放在 %1</translation>
    </message>
    <message>
        <source>%1 goes down, the attempt is lost</source>
        <translation>%1 宕机，这次尝试作废</translation>
    </message>
    <message>
        <source>the attempt on %1 ends without a result</source>
        <translation>%1 上的尝试没有得出结果</translation>
    </message>
    <message>
        <source>stopped on %1: another attempt was first</source>
        <translation>在 %1 上停止：另一次尝试先完成</translation>
    </message>
    <message>
        <source>stopped on %1</source>
        <translation>在 %1 上停止</translation>
    </message>
    <message>
        <source>%1 goes down, the result is lost</source>
        <translation>%1 宕机，结果丢失</translation>
    </message>
    <message>
        <source>its lost result is needed again</source>
        <translation>再次需要已丢失的结果</translation>
    </message>
    <message>
        <source>%1 goes down, the task starts over</source>
        <translation>%1 宕机，任务从头开始</translation>
    </message>
    <message>
        <source>starts over</source>
        <translation>从头开始</translation>
    </message>
    <message>
        <source>The last replica of its result was lost with %1, and at %2 %3 needed it again.</source>
        <translation>结果的最后一个副本已随 %1 丢失，%2 时再次需要它的有 %3。</translation>
    </message>
    <message>
        <source>The scenario runs %1 replicas of every task.</source>
        <translation>此场景中每个任务运行 %1 个副本。</translation>
    </message>
    <message>
        <source>The first attempt exceeded the scenario&apos;s straggler threshold, so a speculative attempt began at %1.</source>
        <translation>第一次尝试超过了场景的掉队阈值，因此在 %1 开始推测执行。</translation>
    </message>
    <message>
        <source>In the baseline it began on %1, at %2.</source>
        <translation>在基线中，它于 %2 在 %1 上开始。</translation>
    </message>
    <message>
        <source>the replica on %1 has voted</source>
        <translation>%1 上的副本已投票</translation>
    </message>
</context>
<context>
    <name>Text</name>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
</context>
<context>
    <name>TimePointer</name>
    <message>
        <source>The whole run. Drag to move the visible part.</source>
        <translation>整次运行。拖动可移动可见范围。</translation>
    </message>
    <message>
        <source>Drag to move through time. Shift-drag marks an interval and shows its totals.</source>
        <translation>拖动可改变当前时刻。按住 Shift 拖动可选择时段并查看统计。</translation>
    </message>
    <message>
        <source>Drag to move it.</source>
        <translation>拖动可改变它的时刻。</translation>
    </message>
    <message>
        <source>%1 busy at %2</source>
        <translation>%2 时利用率为 %1</translation>
    </message>
</context>
<context>
    <name>TimeUnit</name>
    <message>
        <source>d</source>
        <translation>天</translation>
    </message>
    <message>
        <source>%1 to %2 (%3)</source>
        <translation>%1 至 %2（%3）</translation>
    </message>
    <message>
        <source>MMM yyyy</source>
        <extracomment>A format of QDate: the month, then the year.</extracomment>
        <translation>yyyy&apos;年&apos;M&apos;月&apos;</translation>
    </message>
    <message>
        <source>day %1, %2</source>
        <translation>第 %1 天 %2</translation>
    </message>
</context>
<context>
    <name>TournamentText</name>
    <message>
        <source>%1 × the nodes</source>
        <translation>节点数 × %1</translation>
    </message>
    <message>
        <source>%1 × the bandwidth</source>
        <translation>带宽 × %1</translation>
    </message>
    <message>
        <source>its own cluster</source>
        <translation>原有集群</translation>
    </message>
    <message>
        <source>not run yet</source>
        <translation>尚未运行</translation>
    </message>
    <message>
        <source>failed in %1 of %2 runs</source>
        <translation>%2 次运行中失败 %1 次</translation>
    </message>
    <message>
        <source>So far: %1</source>
        <translation>目前来看：%1</translation>
    </message>
    <message>
        <source>%1 of %2 runs are done.</source>
        <translation>共 %2 次运行，已完成 %1 次。</translation>
    </message>
    <message>
        <source>Schedulers without a rank after failed runs: %1.</source>
        <translation>有 %1 个调度器运行失败，不计名次。</translation>
    </message>
    <message>
        <source>First failure: %1.</source>
        <translation>首次失败：%1。</translation>
    </message>
    <message>
        <source>%1 with %2</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 on average</source>
        <translation>平均 %1</translation>
    </message>
    <message>
        <source>rank %1</source>
        <translation>第 %1 名</translation>
    </message>
    <message numerus="yes">
        <source>%n case(s)</source>
        <translation>
            <numerusform>%n 个算例</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n seed(s)</source>
        <translation>
            <numerusform>%n 个种子</numerusform>
        </translation>
    </message>
    <message>
        <source>95 % intervals (ranks with Holm&apos;s correction, percentages without)</source>
        <translation>95% 置信区间（名次经 Holm 校正，百分比未校正）</translation>
    </message>
    <message>
        <source>the same result under every seed</source>
        <translation>各种子的结果相同</translation>
    </message>
    <message>
        <source>(%1 to %2)</source>
        <translation>（%1 至 %2）</translation>
    </message>
    <message>
        <source>%1 workflows</source>
        <translation>%1 个工作流</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <translation>%2 用 %1</translation>
    </message>
    <message>
        <source>own cluster</source>
        <translation>原有集群</translation>
    </message>
    <message>
        <source>Ranks</source>
        <translation>名次</translation>
    </message>
    <message>
        <source>Possible ranks</source>
        <translation>可能的名次</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>Who wins where</source>
        <translation>谁在哪里胜出</translation>
    </message>
    <message>
        <source>Case</source>
        <translation>算例</translation>
    </message>
    <message>
        <source>Makespan</source>
        <translation>完工时间</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Longer than the first</source>
        <translation>比第一名多用</translation>
    </message>
    <message>
        <source>fraction</source>
        <translation>比例</translation>
    </message>
    <message>
        <source>At least</source>
        <translation>至少</translation>
    </message>
    <message>
        <source>At most</source>
        <translation>至多</translation>
    </message>
    <message>
        <source>Times fastest</source>
        <translation>最快次数</translation>
    </message>
    <message>
        <source>Failed runs</source>
        <translation>失败次数</translation>
    </message>
    <message>
        <source>Best rank</source>
        <translation>最好名次</translation>
    </message>
    <message>
        <source>Worst rank</source>
        <translation>最差名次</translation>
    </message>
    <message>
        <source>Makespan, geometric mean</source>
        <translation>完工时间（几何平均）</translation>
    </message>
    <message>
        <source>Significantly ahead of</source>
        <translation>显著领先于</translation>
    </message>
    <message>
        <source>No case shows another scheduler to be better than %1.</source>
        <translation>没有算例表明别的调度器优于 %1。</translation>
    </message>
    <message>
        <source>Behind the first, geometric mean</source>
        <translation>落后于第一名，几何平均</translation>
    </message>
    <message>
        <source>Behind the first</source>
        <translation>落后于第一名</translation>
    </message>
    <message>
        <source>Times best</source>
        <translation>最佳次数</translation>
    </message>
    <message>
        <source>%1, geometric mean; framed: the best; *: not shown to be worse</source>
        <translation>%1，几何平均；加框：最佳；*：未证明更差</translation>
    </message>
    <message>
        <source>percent behind the best (framed), geometric mean; *: not shown to be worse</source>
        <translation>落后于最佳者（加框）的百分比，几何平均；*：未证明更差</translation>
    </message>
    <message>
        <source>best</source>
        <translation>最佳</translation>
    </message>
    <message>
        <source>misses the deadline or the budget</source>
        <translation>未满足截止时间或预算</translation>
    </message>
</context>
<context>
    <name>TrainingCharts</name>
    <message>
        <source>weights</source>
        <translation>权重</translation>
    </message>
    <message>
        <source>gradients</source>
        <translation>梯度</translation>
    </message>
    <message>
        <source>optimiser</source>
        <translation>优化器</translation>
    </message>
    <message>
        <source>activations</source>
        <translation>激活值</translation>
    </message>
    <message>
        <source>Memory of the fullest GPU</source>
        <translation>最满的 GPU 的显存</translation>
    </message>
    <message>
        <source>Where the time goes</source>
        <translation>时间花在哪里</translation>
    </message>
</context>
<context>
    <name>TroubleRows</name>
    <message>
        <source>partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>disks</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>links</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>name server</source>
        <translation>NameNode</translation>
    </message>
    <message>
        <source>breaker</source>
        <translation>熔断器</translation>
    </message>
    <message>
        <source>data lost</source>
        <translation>数据丢失</translation>
    </message>
    <message>
        <source>dropped</source>
        <translation>已丢弃</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>错误</translation>
    </message>
    <message numerus="yes">
        <source>%Ln block(s)</source>
        <translation>
            <numerusform>%Ln 块</numerusform>
        </translation>
    </message>
    <message>
        <source>other alerts</source>
        <translation>其他告警</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>已解除</translation>
    </message>
    <message>
        <source>firing</source>
        <translation>触发中</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>待触发</translation>
    </message>
    <message>
        <source>resolved at %1</source>
        <translation>%1 时解除</translation>
    </message>
    <message>
        <source>under-replicated</source>
        <translation>副本不足</translation>
    </message>
    <message>
        <source>undetected for %1</source>
        <translation>%1 未被发现</translation>
    </message>
</context>
<context>
    <name>TroubleText</name>
    <message numerus="yes">
        <source>%Ln block(s)</source>
        <translation>
            <numerusform>%Ln 个数据块</numerusform>
        </translation>
    </message>
    <message>
        <source>it is the name server</source>
        <translation>它是 NameNode</translation>
    </message>
    <message>
        <source>the name server has not missed its heartbeats yet</source>
        <translation>NameNode 尚未发现它的心跳中断</translation>
    </message>
    <message>
        <source>marked stale by the name server</source>
        <translation>NameNode 认为它心跳过期</translation>
    </message>
    <message>
        <source>marked dead by the name server</source>
        <translation>NameNode 认为它已失效</translation>
    </message>
</context>
<context>
    <name>TypicalFailures</name>
    <message>
        <source>Nodes fail in bursts</source>
        <translation>节点连带故障</translation>
    </message>
    <message>
        <source>A node crashes</source>
        <translation>节点崩溃</translation>
    </message>
    <message>
        <source>A node slows down</source>
        <translation>节点变慢</translation>
    </message>
    <message>
        <source>A node pauses</source>
        <translation>节点暂停</translation>
    </message>
    <message>
        <source>A rolling restart</source>
        <translation>滚动重启</translation>
    </message>
    <message>
        <source>A disk fails</source>
        <translation>磁盘故障</translation>
    </message>
    <message>
        <source>A rack loses power</source>
        <translation>机架断电</translation>
    </message>
    <message>
        <source>A region goes down</source>
        <translation>区域宕机</translation>
    </message>
    <message>
        <source>Attempts of tasks fail</source>
        <translation>任务的尝试失败</translation>
    </message>
    <message>
        <source>Tasks fail permanently</source>
        <translation>任务永久失败</translation>
    </message>
    <message>
        <source>Tasks straggle</source>
        <translation>任务掉队</translation>
    </message>
    <message>
        <source>Results are silently corrupt</source>
        <translation>结果静默损坏</translation>
    </message>
    <message>
        <source>Transfers are silently corrupt</source>
        <translation>传输静默损坏</translation>
    </message>
    <message>
        <source>Disks silently corrupt data</source>
        <translation>磁盘数据静默损坏</translation>
    </message>
    <message>
        <source>A link is cut</source>
        <translation>链路中断</translation>
    </message>
    <message>
        <source>Messages are lost or late</source>
        <translation>消息丢失或延迟</translation>
    </message>
    <message>
        <source>Nodes fail at random</source>
        <translation>节点随机故障</translation>
    </message>
    <message>
        <source>Spot nodes are reclaimed</source>
        <translation>竞价节点被回收</translation>
    </message>
    <message>
        <source>Disks fail at random</source>
        <translation>磁盘随机故障</translation>
    </message>
    <message>
        <source>Racks fail at random</source>
        <translation>机架随机故障</translation>
    </message>
    <message>
        <source>A fault domain goes down</source>
        <translation>一个故障域宕机</translation>
    </message>
    <message>
        <source>Links fail at random</source>
        <translation>链路随机中断</translation>
    </message>
    <message>
        <source>A network partition</source>
        <translation>网络分区</translation>
    </message>
</context>
<context>
    <name>Units</name>
    <message>
        <source>%1 days</source>
        <translation>%1 天</translation>
    </message>
</context>
<context>
    <name>Views</name>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>All lessons</source>
        <translation>全部课程</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Drawing of the cluster</source>
        <translation>集群结构图</translation>
    </message>
    <message>
        <source>Table of nodes</source>
        <translation>节点表</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>修改记录</translation>
    </message>
    <message>
        <source>Shape and parameters</source>
        <translation>拓扑与参数</translation>
    </message>
    <message>
        <source>Network and compute model</source>
        <translation>网络模型与计算模型</translation>
    </message>
    <message>
        <source>Workflow</source>
        <translation>工作流</translation>
    </message>
    <message>
        <source>Drawing of the workflow</source>
        <translation>工作流结构图</translation>
    </message>
    <message>
        <source>Table of tasks</source>
        <translation>任务表</translation>
    </message>
    <message>
        <source>Template and parameters</source>
        <translation>模板与参数</translation>
    </message>
    <message>
        <source>Failures</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Alerting rules</source>
        <translation>告警规则</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>Scheduler script in Lua</source>
        <translation>Lua 调度器脚本</translation>
    </message>
    <message>
        <source>Operation</source>
        <translation>运营</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>观看</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Task graph</source>
        <translation>任务图</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>网络</translation>
    </message>
    <message>
        <source>Programs</source>
        <translation>程序</translation>
    </message>
    <message>
        <source>Curves of the system</source>
        <translation>系统曲线</translation>
    </message>
    <message>
        <source>Graph and frontier</source>
        <translation>图与前沿</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Bill</source>
        <translation>账单</translation>
    </message>
    <message>
        <source>What failures cost</source>
        <translation>故障的代价</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>检查器</translation>
    </message>
    <message>
        <source>Queue of jobs</source>
        <translation>作业队列</translation>
    </message>
    <message>
        <source>Stages and tables</source>
        <translation>阶段与表格</translation>
    </message>
    <message>
        <source>Numbers</source>
        <translation>数据表</translation>
    </message>
    <message>
        <source>Event log</source>
        <translation>事件日志</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>假如…</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Text of the lesson</source>
        <translation>课文</translation>
    </message>
    <message>
        <source>Runs of the lesson</source>
        <translation>本课的运行</translation>
    </message>
    <message>
        <source>Three answers</source>
        <translation>三种答案</translation>
    </message>
    <message>
        <source>Formula, simulation and real run</source>
        <translation>公式、仿真与实际运行</translation>
    </message>
    <message>
        <source>Schedule of the real run</source>
        <translation>实际运行的时间线</translation>
    </message>
    <message>
        <source>Recognised images</source>
        <translation>已识别的图像</translation>
    </message>
    <message>
        <source>Why the job is the same</source>
        <translation>为什么是同一个作业</translation>
    </message>
    <message>
        <source>Answers in numbers</source>
        <translation>答案的详细数据</translation>
    </message>
    <message>
        <source>Other formulas</source>
        <translation>其他公式</translation>
    </message>
    <message>
        <source>Ranks of schedulers</source>
        <translation>调度器名次</translation>
    </message>
    <message>
        <source>Who wins where</source>
        <translation>谁在哪里胜出</translation>
    </message>
    <message>
        <source>Table of ranks</source>
        <translation>名次表</translation>
    </message>
    <message>
        <source>All runs</source>
        <translation>全部运行</translation>
    </message>
    <message>
        <source>Citation and method</source>
        <translation>引用与方法</translation>
    </message>
    <message>
        <source>Data loss</source>
        <translation>数据丢失</translation>
    </message>
    <message>
        <source>Nines of durability</source>
        <translation>持久性（几个 9）</translation>
    </message>
    <message>
        <source>Layouts compared</source>
        <translation>各种存放方式对比</translation>
    </message>
    <message>
        <source>Causes of loss</source>
        <translation>丢失原因</translation>
    </message>
    <message>
        <source>How large a cluster?</source>
        <translation>集群要多大？</translation>
    </message>
    <message>
        <source>Heat map</source>
        <translation>热力图</translation>
    </message>
    <message>
        <source>Cost against time</source>
        <translation>费用与时间</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>Other failure rates</source>
        <translation>其他故障率</translation>
    </message>
    <message>
        <source>Other links</source>
        <translation>其他链路带宽</translation>
    </message>
    <message>
        <source>Command line</source>
        <translation>命令行</translation>
    </message>
    <message>
        <source>Program of the ranks</source>
        <translation>进程的程序</translation>
    </message>
    <message>
        <source>Memory, step and loss</source>
        <translation>显存、训练步与损失</translation>
    </message>
    <message>
        <source>Cost against accuracy</source>
        <translation>费用与正确率</translation>
    </message>
    <message>
        <source>Spare servers</source>
        <translation>备用服务器</translation>
    </message>
    <message>
        <source>Answers for a crowd</source>
        <translation>众包的答案</translation>
    </message>
    <message>
        <source>Label sets</source>
        <translation>标注数据集</translation>
    </message>
    <message>
        <source>Who is good at what</source>
        <translation>谁擅长什么</translation>
    </message>
    <message>
        <source>Hard items</source>
        <translation>难标的题目</translation>
    </message>
    <message>
        <source>All workers</source>
        <translation>全部标注员</translation>
    </message>
    <message>
        <source>Confusion matrix</source>
        <translation>混淆矩阵</translation>
    </message>
    <message>
        <source>Items and their answers</source>
        <translation>题目及其回答</translation>
    </message>
    <message>
        <source>People</source>
        <translation>标注员</translation>
    </message>
    <message>
        <source>Accuracy against cost</source>
        <translation>正确率与费用</translation>
    </message>
    <message>
        <source>Threshold or number of answers</source>
        <translation>阈值或回答数</translation>
    </message>
    <message>
        <source>This run, one of several: %1 right for %2.</source>
        <translation>多次运行中的一次：正确率 %1，费用 %2。</translation>
    </message>
    <message>
        <source>%1 right for %2.</source>
        <translation>正确率 %1，费用 %2。</translation>
    </message>
    <message>
        <source>Crowd</source>
        <translation>众包</translation>
    </message>
    <message>
        <source>Machine or people?</source>
        <translation>靠机器还是靠人？</translation>
    </message>
    <message>
        <source>Be one of the &amp;workers</source>
        <translation>当一回标注员(&amp;W)</translation>
    </message>
    <message>
        <source>As one of the workers</source>
        <translation>当标注员时</translation>
    </message>
    <message>
        <source>Answer, hand back, undo, leave</source>
        <translation>作答、退回、撤销、离开</translation>
    </message>
    <message>
        <source>Only the examples come with hints.</source>
        <translation>只有示例带有提示。</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>This scenario has no queue of jobs. A batch policy such as easy-count keeps one.</source>
        <translation>这个场景没有作业队列。easy-count 等批处理策略才有。</translation>
    </message>
    <message>
        <source>More nodes?</source>
        <translation>加节点会怎样？</translation>
    </message>
    <message>
        <source>Cut the network…</source>
        <translation>切断网络…</translation>
    </message>
    <message>
        <source>Heal the network</source>
        <translation>恢复网络</translation>
    </message>
    <message>
        <source>Ranks</source>
        <translation>进程</translation>
    </message>
    <message>
        <source>System</source>
        <translation>系统</translation>
    </message>
    <message>
        <source>Graph</source>
        <translation>图</translation>
    </message>
    <message>
        <source>Does theory match my computer?</source>
        <translation>理论与我的计算机相符吗？</translation>
    </message>
    <message>
        <source>You as a worker</source>
        <translation>你来标注</translation>
    </message>
    <message>
        <source>Forecast for more answers</source>
        <translation>增加回答后的预测</translation>
    </message>
    <message>
        <source>Aggregation methods</source>
        <translation>聚合方法</translation>
    </message>
    <message>
        <source>Sensitivity</source>
        <translation>敏感性分析</translation>
    </message>
    <message>
        <source>Simultaneous failures</source>
        <translation>同时发生的故障</translation>
    </message>
    <message>
        <source>Retries, replication, checkpoints, detection</source>
        <translation>重试、副本、检查点、故障检测</translation>
    </message>
    <message>
        <source>Data storage</source>
        <translation>数据存储</translation>
    </message>
    <message>
        <source>Limitations</source>
        <translation>局限</translation>
    </message>
    <message>
        <source>Things to try</source>
        <translation>动手试试</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>总览</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>吞吐量</translation>
    </message>
    <message>
        <source>Run on real threads</source>
        <translation>用真实线程运行</translation>
    </message>
    <message>
        <source>System metrics</source>
        <translation>系统指标</translation>
    </message>
    <message>
        <source>Training time</source>
        <translation>训练时间</translation>
    </message>
    <message>
        <source>Memory and time breakdown</source>
        <translation>显存与时间的构成</translation>
    </message>
    <message>
        <source>Effects of failures</source>
        <translation>故障的影响</translation>
    </message>
    <message>
        <source>The overview needs a task graph that runs under a scheduler.</source>
        <translation>总览只适用于由调度器运行的任务图。</translation>
    </message>
    <message>
        <source>Operators and lag</source>
        <translation>算子与积压</translation>
    </message>
    <message>
        <source>Stream</source>
        <translation>数据流</translation>
    </message>
    <message>
        <source>Tiers and regions</source>
        <translation>层级与区域</translation>
    </message>
    <message>
        <source>Privacy</source>
        <translation>隐私</translation>
    </message>
    <message>
        <source>This scenario has no Lua program. File › Protocol opens or starts one.</source>
        <translation>此场景没有 Lua 程序。可通过“文件 › 协议”打开或新建。</translation>
    </message>
    <message>
        <source>Node program in Lua</source>
        <translation>Lua 节点程序</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>Labelling</source>
        <translation>标注</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Batch and KV cache</source>
        <translation>批次与 KV 缓存</translation>
    </message>
    <message>
        <source>Latency against load</source>
        <translation>延迟与负载</translation>
    </message>
    <message>
        <source>LLM serving</source>
        <translation>大模型推理</translation>
    </message>
    <message>
        <source>Latency of the cheapest fleet</source>
        <translation>最便宜配置的延迟</translation>
    </message>
    <message>
        <source>How many GPUs to serve?</source>
        <translation>推理要多少 GPU？</translation>
    </message>
    <message>
        <source>Training</source>
        <translation>训练</translation>
    </message>
    <message>
        <source>How many GPUs to train?</source>
        <translation>训练要多少 GPU？</translation>
    </message>
    <message>
        <source>Calibration</source>
        <translation>校准</translation>
    </message>
    <message>
        <source>heartbeats and replies are folded</source>
        <translation>心跳和应答已折叠</translation>
    </message>
    <message>
        <source>Why jobs wait</source>
        <translation>作业为何等待</translation>
    </message>
    <message>
        <source>vLLM command</source>
        <translation>vLLM 命令</translation>
    </message>
    <message>
        <source>What would help</source>
        <translation>怎样改进</translation>
    </message>
    <message>
        <source>Write a scheduler</source>
        <translation>编写调度器</translation>
    </message>
    <message>
        <source>Choose a lesson</source>
        <translation>选择一课</translation>
    </message>
    <message>
        <source>Plan capacity</source>
        <translation>规划容量</translation>
    </message>
    <message>
        <source>Find out how many nodes you need, and what they cost.</source>
        <translation>了解需要多少节点，以及它们的费用。</translation>
    </message>
    <message>
        <source>Size a cluster</source>
        <translation>确定集群规模</translation>
    </message>
    <message>
        <source>Compare schedulers</source>
        <translation>比较调度器</translation>
    </message>
    <message>
        <source>See which one wins and why, or write your own.</source>
        <translation>看看哪个胜出及其原因，或者自己编写一个。</translation>
    </message>
    <message>
        <source>See a comparison</source>
        <translation>查看对比</translation>
    </message>
    <message>
        <source>Lessons and examples</source>
        <translation>课程与示例</translation>
    </message>
    <message>
        <source>Watch a cluster</source>
        <translation>观看集群</translation>
    </message>
    <message>
        <source>Learn and teach</source>
        <translation>学习与教学</translation>
    </message>
    <message>
        <source>Watch a cluster work, break it, and see what happens.</source>
        <translation>观看集群工作，制造故障，看看会发生什么。</translation>
    </message>
    <message>
        <source>This view needs a task graph that runs under a scheduler.</source>
        <translation>此视图需要由调度器运行的任务图。</translation>
    </message>
    <message>
        <source>Schedules</source>
        <translation>调度方案</translation>
    </message>
    <message>
        <source>Ranking of schedulers</source>
        <translation>调度器排名</translation>
    </message>
    <message>
        <source>Why one scheduler loses</source>
        <translation>调度器落后的原因</translation>
    </message>
    <message>
        <source>Distribution over the jobs</source>
        <translation>各作业的分布</translation>
    </message>
    <message>
        <source>Table of the runs</source>
        <translation>各次运行的表格</translation>
    </message>
    <message>
        <source>Tournament</source>
        <translation>比赛</translation>
    </message>
    <message>
        <source>Curves or Pareto front</source>
        <translation>曲线或帕累托前沿</translation>
    </message>
    <message>
        <source>Label of each image</source>
        <translation>每张图像的标签</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>依据</translation>
    </message>
    <message>
        <source>Prediction against the size</source>
        <translation>预测值与规模</translation>
    </message>
    <message>
        <source>Scaling</source>
        <translation>扩展性</translation>
    </message>
    <message>
        <source>Table of edges</source>
        <translation>边表</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>This run is no service.</source>
        <translation>这次运行不是服务。</translation>
    </message>
    <message>
        <source>What would help the service</source>
        <translation>怎样改进服务</translation>
    </message>
    <message>
        <source>Size a web service</source>
        <translation>规划 Web 服务的规模</translation>
    </message>
    <message>
        <source>Report of the plan</source>
        <translation>规划报告</translation>
    </message>
    <message>
        <source>Figure of the exercise</source>
        <translation>习题的图</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>习题</translation>
    </message>
</context>
<context>
    <name>WaitStory</name>
    <message>
        <source>Why does it wait?</source>
        <translation>它为什么在等？</translation>
    </message>
    <message>
        <source>Why did it wait?</source>
        <translation>它为什么等待？</translation>
    </message>
    <message>
        <source>It did not wait.</source>
        <translation>它没有等待。</translation>
    </message>
    <message>
        <source>Submitted at %1, it never starts.</source>
        <translation>%1 提交，始终没有开始。</translation>
    </message>
    <message>
        <source>It started when it was submitted, at %1.</source>
        <translation>%1 提交，随即开始。</translation>
    </message>
    <message>
        <source>Submitted at %1, it has waited %2 and will start at %3.</source>
        <translation>%1 提交，已等待 %2，将于 %3 开始。</translation>
    </message>
    <message>
        <source>Submitted at %1, it started %2 later, at %3.</source>
        <translation>%1 提交，%2 后于 %3 开始。</translation>
    </message>
    <message>
        <source>At %1:</source>
        <translation>%1：</translation>
    </message>
    <message>
        <source>For %1 from %2:</source>
        <translation>从 %2 起，持续 %1：</translation>
    </message>
    <message>
        <source>From %1:</source>
        <translation>从 %1 起：</translation>
    </message>
    <message>
        <source>%1, not met</source>
        <translation>%1，未赶上</translation>
    </message>
    <message>
        <source>%1, missed by %2</source>
        <translation>%1，晚了 %2</translation>
    </message>
    <message>
        <source>%1, met with %2 to spare</source>
        <translation>%1，提前 %2</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>队列</translation>
    </message>
    <message>
        <source>Cores</source>
        <translation>核心</translation>
    </message>
    <message>
        <source>Estimate</source>
        <translation>申请时长</translation>
    </message>
    <message>
        <source>Run time</source>
        <translation>运行时间</translation>
    </message>
    <message>
        <source>%1, then killed at its limit</source>
        <translation>%1，随后因超时被终止</translation>
    </message>
    <message>
        <source>Deadline</source>
        <translation>截止时间</translation>
    </message>
    <message>
        <source>Preempted</source>
        <translation>被抢占</translation>
    </message>
    <message numerus="yes">
        <source>%Ln time(s)</source>
        <translation>
            <numerusform>%Ln 次</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, as simulated</source>
        <translation>%1，与仿真一致</translation>
    </message>
    <message>
        <source>%1; simulated %2 later</source>
        <translation>%1；仿真中晚 %2</translation>
    </message>
    <message>
        <source>%1; simulated %2 earlier</source>
        <translation>%1；仿真中早 %2</translation>
    </message>
    <message>
        <source>Recorded start</source>
        <translation>记录的开始时间</translation>
    </message>
    <message>
        <source>Submitted at %1, it is preempted and waits %2 in all.</source>
        <translation>%1 提交，曾被抢占，共等待 %2。</translation>
    </message>
</context>
<context>
    <name>loom::AccuracyView</name>
    <message>
        <source>Accuracy against cost</source>
        <translation>正确率与费用</translation>
    </message>
    <message>
        <source>A point for each value of the slider; Enter chooses it</source>
        <translation>滑块的每个取值对应一个点；按 Enter 选用</translation>
    </message>
    <message>
        <source>The frontier appears here once a crowd&apos;s run has begun.</source>
        <translation>众包运行开始后，这里显示前沿曲线。</translation>
    </message>
    <message>
        <source>Computing the frontier…</source>
        <translation>正在计算前沿曲线…</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>取值</translation>
    </message>
    <message>
        <source>Accuracy</source>
        <translation>正确率</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>费用</translation>
    </message>
    <message>
        <source>Finish time</source>
        <translation>完成时间</translation>
    </message>
    <message>
        <source>Items for people</source>
        <translation>交给标注员的题目</translation>
    </message>
    <message>
        <source>Accuracy by formula</source>
        <translation>公式给出的正确率</translation>
    </message>
    <message>
        <source>These items have no ground truth, so there is no accuracy to draw.</source>
        <translation>这些题目的真值未知，因此画不出正确率。</translation>
    </message>
</context>
<context>
    <name>loom::AdversaryDialog</name>
    <message>
        <source>&amp;Start</source>
        <translation>开始(&amp;S)</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>&amp;Open instance</source>
        <translation>打开算例(&amp;O)</translation>
    </message>
    <message>
        <source>Sa&amp;ve…</source>
        <translation>保存(&amp;V)…</translation>
    </message>
    <message>
        <source>The worst instance for a scheduler</source>
        <translation>让调度器表现最差的算例</translation>
    </message>
    <message>
        <source>Instances tried</source>
        <translation>已尝试的算例</translation>
    </message>
    <message>
        <source>Makespan of A / makespan of B</source>
        <translation>A 的完工时间 / B 的完工时间</translation>
    </message>
    <message>
        <source>Stop, and keep the worst instance so far</source>
        <translation>停止，保留目前差距最大的算例</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Scheduler A, which is to lose</source>
        <translation>调度器 A，让它输</translation>
    </message>
    <message>
        <source>Scheduler B, which is to win</source>
        <translation>调度器 B，让它赢</translation>
    </message>
    <message>
        <source>Instances to try</source>
        <translation>要尝试的算例数</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>&amp;A loses</source>
        <translation>A 输(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;B wins</source>
        <translation>B 赢(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Instances</source>
        <translation>算例数(&amp;I)</translation>
    </message>
    <message>
        <source>S&amp;eed</source>
        <translation>种子(&amp;E)</translation>
    </message>
    <message>
        <source>Timeline of A</source>
        <translation>A 的时间线</translation>
    </message>
    <message>
        <source>Timeline of B</source>
        <translation>B 的时间线</translation>
    </message>
    <message>
        <source>A</source>
        <translation>A</translation>
    </message>
    <message>
        <source>B</source>
        <translation>B</translation>
    </message>
    <message>
        <source>Searching …</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>A takes %1 times as long as B, found at instance %2.</source>
        <translation>A 的用时是 B 的 %1 倍，在第 %2 个算例找到。</translation>
    </message>
    <message>
        <source>instance where %1 loses to %2</source>
        <translation>%1 输给 %2 的算例</translation>
    </message>
    <message>
        <source>Save the instance</source>
        <translation>保存算例</translation>
    </message>
    <message>
        <source>Scenario (*.json)</source>
        <translation>场景 (*.json)</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>已保存 %1。</translation>
    </message>
    <message>
        <source>Open this instance as the scenario; Undo restores the previous one</source>
        <translation>将此算例作为场景打开；撤销可恢复之前的场景</translation>
    </message>
    <message>
        <source>The search changes a small task graph step by step to maximise the ratio of A&apos;s makespan to B&apos;s. The same seed finds the same instance.</source>
        <translation>搜索会逐步修改一个小任务图，使 A 与 B 的完工时间之比最大。种子相同，找到的算例也相同。</translation>
    </message>
</context>
<context>
    <name>loom::AdviceView</name>
    <message>
        <source>Only a simulated run that finishes is analyzed.</source>
        <translation>只分析已完成的仿真运行。</translation>
    </message>
    <message>
        <source>Click to simulate about twenty variants of this large run.</source>
        <translation>这次运行规模较大，点击后将仿真约二十种变体。</translation>
    </message>
    <message>
        <source>Simulating other sizes and changes…</source>
        <translation>正在仿真其他规模和改动…</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>改动</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
</context>
<context>
    <name>loom::AlertChart</name>
    <message>
        <source>Series over time, with alerts</source>
        <translation>时间序列及告警</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>仿真</translation>
    </message>
    <message>
        <source>recorded</source>
        <translation>实录</translation>
    </message>
    <message>
        <source>Series left out: %1. Labels in braces choose among them.</source>
        <translation>有 %1 条序列未显示。可在花括号中用标签筛选。</translation>
    </message>
    <message>
        <source>threshold %1</source>
        <translation>阈值 %1</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>待触发</translation>
    </message>
    <message>
        <source>firing</source>
        <translation>触发中</translation>
    </message>
    <message>
        <source>incident</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>This run has no such series.</source>
        <translation>这次运行没有这样的序列。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
</context>
<context>
    <name>loom::AlertList</name>
    <message>
        <source>still pending at the end</source>
        <translation>结束时仍待触发</translation>
    </message>
    <message>
        <source>pending for %1, never fired</source>
        <translation>待触发 %1，未触发</translation>
    </message>
    <message>
        <source>fired after %1</source>
        <translation>%1 后触发</translation>
    </message>
    <message>
        <source>fired after %1, when it was over</source>
        <translation>%1 后才触发，事故已经结束</translation>
    </message>
    <message>
        <source>false alarm</source>
        <translation>误报</translation>
    </message>
    <message>
        <source>flaps</source>
        <translation>抖动</translation>
    </message>
    <message>
        <source>resolved at %1</source>
        <translation>%1 时解除</translation>
    </message>
    <message>
        <source>Rules and their alerts</source>
        <translation>规则及其告警</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Judged against</source>
        <translation>评判依据</translation>
    </message>
    <message>
        <source>missed; it lasted %1</source>
        <translation>漏报；持续了 %1</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>还有 %1 条</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>结果</translation>
    </message>
</context>
<context>
    <name>loom::AlertsPanel</name>
    <message>
        <source>The run ends before the second scrape, at %1.</source>
        <translation>运行在第二次采集（%1）之前就结束了。</translation>
    </message>
    <message>
        <source>This scenario has no monitoring; these are the default rules.</source>
        <translation>这个场景没有设置监控；这里是默认规则。</translation>
    </message>
    <message>
        <source>Series to show</source>
        <translation>要显示的序列</translation>
    </message>
    <message>
        <source>A series or a PromQL expression</source>
        <translation>序列名或 PromQL 表达式</translation>
    </message>
    <message>
        <source>Alerts appear here once a run has ended.</source>
        <translation>运行结束后，告警会显示在这里。</translation>
    </message>
    <message>
        <source>Open recorded series</source>
        <translation>打开实录序列</translation>
    </message>
    <message>
        <source>Range queries and Prometheus text (*.json *.prom *.om *.txt)</source>
        <translation>范围查询结果和 Prometheus 文本 (*.json *.prom *.om *.txt)</translation>
    </message>
    <message>
        <source>Add a recording…</source>
        <translation>添加实录…</translation>
    </message>
    <message>
        <source>Remove the recording</source>
        <translation>移除实录</translation>
    </message>
</context>
<context>
    <name>loom::AnswerBars</name>
    <message>
        <source>t: the time of a task, c: of its transfers, r: of the last, gathering task.
Click for the other formulas.</source>
        <translation>t：任务耗时，c：任务的传输耗时，r：最后的汇总任务耗时。
点击查看其他公式。</translation>
    </message>
    <message>
        <source>Answer or step</source>
        <translation>答案或差额</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Explanation</source>
        <translation>说明</translation>
    </message>
</context>
<context>
    <name>loom::AnswersModel</name>
    <message>
        <source>%1 /s</source>
        <translation>%1 个/秒</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Makespan</source>
        <translation>完工时间</translation>
    </message>
    <message>
        <source>vs simulation</source>
        <translation>与仿真之差</translation>
    </message>
    <message>
        <source>Tasks</source>
        <translation>吞吐量</translation>
    </message>
    <message>
        <source>Speed-up</source>
        <translation>加速比</translation>
    </message>
    <message>
        <source>Efficiency</source>
        <translation>效率</translation>
    </message>
    <message>
        <source>Utilisation</source>
        <translation>利用率</translation>
    </message>
    <message>
        <source>SLR</source>
        <translation>SLR</translation>
    </message>
    <message>
        <source>Moved</source>
        <translation>传输量</translation>
    </message>
    <message>
        <source>Wasted</source>
        <translation>浪费</translation>
    </message>
</context>
<context>
    <name>loom::AnswersPage</name>
    <message>
        <source>Measure</source>
        <translation>测量</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>工作线程</translation>
    </message>
    <message>
        <source>Kernel</source>
        <translation>计算程序</translation>
    </message>
    <message>
        <source>Watch the real run</source>
        <translation>观看实际运行</translation>
    </message>
    <message>
        <source>Watch the cluster</source>
        <translation>观看集群仿真</translation>
    </message>
    <message>
        <source>Copy figure</source>
        <translation>复制插图</translation>
    </message>
    <message>
        <source>Run it</source>
        <translation>完整运行</translation>
    </message>
    <message>
        <source>Shorten it</source>
        <translation>缩短作业</translation>
    </message>
    <message>
        <source>Open the image example</source>
        <translation>打开图像示例</translation>
    </message>
    <message>
        <source>Stop measuring</source>
        <translation>停止测量</translation>
    </message>
    <message>
        <source>Measure again</source>
        <translation>重新测量</translation>
    </message>
    <message>
        <source>Open a workflow or an example first.</source>
        <translation>请先打开工作流或示例。</translation>
    </message>
    <message>
        <source>Formula, simulation and a real run on this computer then answer how long it takes.</source>
        <translation>公式、仿真和本机上的实际运行会分别回答它要多久。</translation>
    </message>
    <message>
        <source>This scenario cannot run.</source>
        <translation>此场景无法运行。</translation>
    </message>
    <message>
        <source>Simulating…</source>
        <translation>正在仿真…</translation>
    </message>
    <message>
        <source>This scenario has not been simulated.</source>
        <translation>这个场景尚未仿真。</translation>
    </message>
    <message>
        <source>Measure with Spin</source>
        <translation>用“空转”测量</translation>
    </message>
    <message>
        <source>Measure on this computer</source>
        <translation>在本机上测量</translation>
    </message>
    <message>
        <source>Preprocessing…</source>
        <translation>预处理…</translation>
    </message>
    <message>
        <source>Plan for more images…</source>
        <translation>为更多图像做规划…</translation>
    </message>
    <message>
        <source>Plan for more images</source>
        <translation>为更多图像做规划</translation>
    </message>
    <message>
        <source>The scenario gets the measured times. For how many images?</source>
        <translation>场景将采用实测的耗时。要处理多少张图像？</translation>
    </message>
    <message>
        <source>measured times</source>
        <translation>实测的耗时</translation>
    </message>
    <message>
        <source>Plan for more inputs</source>
        <translation>为更多输入做规划</translation>
    </message>
    <message>
        <source>For how many such inputs?</source>
        <translation>为多少个这样的输入做规划？</translation>
    </message>
    <message>
        <source>Plan for more inputs…</source>
        <translation>为更多输入做规划…</translation>
    </message>
</context>
<context>
    <name>loom::AnswersPanel</name>
    <message>
        <source>Recorded</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>planned %1, took %2</source>
        <translation>预计 %1，实际用了 %2</translation>
    </message>
    <message>
        <source>Formula</source>
        <translation>公式</translation>
    </message>
    <message>
        <source>Formula for the cluster</source>
        <translation>集群的公式</translation>
    </message>
    <message>
        <source>Simulation</source>
        <translation>仿真</translation>
    </message>
    <message>
        <source>Simulation of the cluster</source>
        <translation>集群的仿真</translation>
    </message>
    <message>
        <source>Real run</source>
        <translation>实际运行</translation>
    </message>
    <message>
        <source>predicted from its own task times: %1 (%2)</source>
        <translation>按实测的任务耗时预测：%1（%2）</translation>
    </message>
    <message>
        <source>The three answers</source>
        <translation>三种答案</translation>
    </message>
    <message>
        <source>the workload file records only the makespan</source>
        <translation>工作负载文件只写了完工时间</translation>
    </message>
    <message>
        <source>the workload file records when %1 of %2 tasks ran</source>
        <translation>工作负载文件记录了 %2 个任务中 %1 个的运行时刻</translation>
    </message>
    <message>
        <source>one worker does every task in turn. With a worker for every task and no dependencies: %1. Lower bound on this cluster, with dependencies: %2.</source>
        <translation>由一个工作节点依次完成所有任务。若每个任务各有一个工作节点且没有依赖：%1。在这个集群上考虑依赖时的下界：%2。</translation>
    </message>
</context>
<context>
    <name>loom::AssumptionsForm</name>
    <message>
        <source>How long a task without a runtime takes</source>
        <translation>没有写明运行时间的任务按多久计算</translation>
    </message>
    <message>
        <source>a stated time</source>
        <translation>指定时间</translation>
    </message>
    <message>
        <source>the mean of the known ones</source>
        <translation>已知值的平均值</translation>
    </message>
    <message>
        <source>the median of the known ones</source>
        <translation>已知值的中位数</translation>
    </message>
    <message>
        <source>Missing runtimes</source>
        <translation>缺少的运行时间</translation>
    </message>
    <message>
        <source>0 s</source>
        <translation>0 s</translation>
    </message>
    <message>
        <source>A time, such as 10 s or 2 min</source>
        <translation>一段时间，例如 10 s 或 2 min</translation>
    </message>
    <message>
        <source>Missing &amp;runtimes:</source>
        <translation>缺少的运行时间(&amp;R)：</translation>
    </message>
    <message>
        <source>Missing sizes</source>
        <translation>缺少的数据量</translation>
    </message>
    <message>
        <source>0 B</source>
        <translation>0 B</translation>
    </message>
    <message>
        <source>An amount of data, such as 1 MB</source>
        <translation>数据量，例如 1 MB</translation>
    </message>
    <message>
        <source>Missing si&amp;zes:</source>
        <translation>缺少的数据量(&amp;Z)：</translation>
    </message>
    <message>
        <source>Missing core counts</source>
        <translation>缺少的核心数</translation>
    </message>
    <message>
        <source>1 core</source>
        <translation>1 个核心</translation>
    </message>
    <message>
        <source>A whole number of cores</source>
        <translation>整数个核心</translation>
    </message>
    <message>
        <source>Missing core &amp;counts:</source>
        <translation>缺少的核心数(&amp;C)：</translation>
    </message>
    <message>
        <source>Missing deadlines</source>
        <translation>缺失的截止时间</translation>
    </message>
    <message>
        <source>no deadline</source>
        <translation>无截止时间</translation>
    </message>
    <message>
        <source>A time after each job&apos;s submission, such as 4 h</source>
        <translation>从每个作业提交时算起的时间，例如 4 h</translation>
    </message>
    <message>
        <source>Missing &amp;deadlines:</source>
        <translation>缺失的截止时间(&amp;D)：</translation>
    </message>
    <message>
        <source>Factor of stated sizes</source>
        <translation>文件所写数据量的倍数</translation>
    </message>
    <message>
        <source>1</source>
        <translation>1</translation>
    </message>
    <message>
        <source>Stated sizes &amp;times:</source>
        <translation>所写数据量乘以(&amp;T)：</translation>
    </message>
    <message>
        <source>Uses the known runtimes of the same kind of task, or of all tasks if that kind has none.</source>
        <translation>采用同类任务的已知运行时间；若该类均未知，则采用全部任务的。</translation>
    </message>
    <message>
        <source>Multiplies every size in the file; use 1000 for sizes in kB</source>
        <translation>文件中写出的每个数据量乘以此数：以 kB 为单位时填 1000</translation>
    </message>
</context>
<context>
    <name>loom::BillPanel</name>
    <message>
        <source>Money, energy and carbon over time</source>
        <translation>费用、能耗和碳排放随时间的变化</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>费用</translation>
    </message>
    <message>
        <source>Node time paid</source>
        <translation>计费的节点时间</translation>
    </message>
    <message>
        <source>Energy</source>
        <translation>能耗</translation>
    </message>
    <message>
        <source>Carbon</source>
        <translation>碳排放</translation>
    </message>
    <message>
        <source>This scenario has no prices. Choose prices or power in Build &gt; Operation.</source>
        <translation>本场景没有价格。可在“搭建 &gt; 运营”里选择价格或功耗。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>loom::BugFinder</name>
    <message>
        <source>shrunk failing run</source>
        <translation>缩减后的出错运行</translation>
    </message>
    <message>
        <source>Searching for a bug: %1 of %2 trials…</source>
        <translation>正在查找缺陷：已试验 %1 次，共 %2 次…</translation>
    </message>
    <message>
        <source>Found a bug. Shrinking the run…</source>
        <translation>已找到缺陷，正在缩减运行…</translation>
    </message>
    <message>
        <source>Searching for a bug…</source>
        <translation>正在查找缺陷…</translation>
    </message>
    <message>
        <source>Found in trial %1, then shrunk.</source>
        <translation>在第 %1 次试验中发现，已缩减。</translation>
    </message>
    <message>
        <source>No error in %1 trials, but nothing was checked: add a workload or an invariant.</source>
        <translation>%1 次试验均未出错，但没有做任何检查：请添加工作负载或不变式。</translation>
    </message>
    <message>
        <source>%1 of %2 trials were undecided. %3</source>
        <translation>%2 次试验中有 %1 次无法判定。%3</translation>
    </message>
    <message>
        <source>No bug was found in %1 trials without faults.</source>
        <translation>%1 次无故障试验未发现缺陷。</translation>
    </message>
    <message>
        <source>No bug was found in %1 trials with these faults: %2.</source>
        <translation>%1 次试验未发现缺陷，注入的故障：%2。</translation>
    </message>
</context>
<context>
    <name>loom::BuildPage</name>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Watch it run</source>
        <translation>观看运行</translation>
    </message>
    <message>
        <source>Back to my scenario</source>
        <translation>返回我的场景</translation>
    </message>
    <message>
        <source>Save a copy…</source>
        <translation>保存副本…</translation>
    </message>
    <message>
        <source>Save a copy</source>
        <translation>保存副本</translation>
    </message>
    <message>
        <source>Scenario (*.json)</source>
        <translation>场景 (*.json)</translation>
    </message>
    <message>
        <source>A copy is saved as %1.</source>
        <translation>副本已保存为 %1。</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>撤销：%1</translation>
    </message>
    <message>
        <source>The cluster has no nodes yet.</source>
        <translation>集群还没有节点。</translation>
    </message>
    <message>
        <source>The workflow has no tasks yet.</source>
        <translation>工作流还没有任务。</translation>
    </message>
    <message>
        <source>This scenario cannot run yet. It can still be saved.</source>
        <translation>这个场景还不能运行，但可以保存。</translation>
    </message>
    <message>
        <source>Simulating…</source>
        <translation>正在仿真…</translation>
    </message>
    <message>
        <source>This scenario has not been simulated.</source>
        <translation>这个场景尚未仿真。</translation>
    </message>
    <message>
        <source>The run stops with %1 of %2 tasks done.</source>
        <translation>运行中途停止：共 %2 个任务，完成了 %1 个。</translation>
    </message>
    <message>
        <source>Your programs handle %1 events on this cluster.</source>
        <translation>你的程序在这个集群上处理了 %1 个事件。</translation>
    </message>
    <message>
        <source>The mean wait is %1, and 95 % start within %2.</source>
        <translation>平均等待 %1，95% 的作业在 %2 内开始。</translation>
    </message>
    <message>
        <source>All are done after %1.</source>
        <translation>%1 后全部完成。</translation>
    </message>
    <message>
        <source>This is one run of a plan or a tournament. Editing or saving it makes it your scenario.</source>
        <translation>这是规划或比赛中的一次运行。编辑或保存之后，它会取代你的场景。</translation>
    </message>
    <message>
        <source>Your job takes %1 on this cluster.</source>
        <translation>你的作业在这个集群上用时 %1。</translation>
    </message>
    <message>
        <source>Before “%1” it took %2.</source>
        <translation>“%1”之前用时 %2。</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) ago it took %1.</source>
        <translation>
            <numerusform>%n 次修改之前用时 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>The last change left that as it was.</source>
        <translation>上一次修改没有改变用时。</translation>
    </message>
    <message>
        <source>Before the last change it took %1.</source>
        <translation>上一次修改之前用时 %1。</translation>
    </message>
    <message>
        <source>The run does not finish.</source>
        <translation>本次运行无法结束。</translation>
    </message>
    <message>
        <source>This is one sample of the random failures, with seed %1. The Plan page simulates many.</source>
        <translation>这是随机故障的一个样本（种子 %1）。“规划”页会仿真多个样本。</translation>
    </message>
</context>
<context>
    <name>loom::Canvas</name>
    <message>
        <source>Fit view</source>
        <translation>适应视图</translation>
    </message>
    <message>
        <source>Show as a table</source>
        <translation>以表格显示</translation>
    </message>
</context>
<context>
    <name>loom::CardButton</name>
    <message numerus="yes">
        <source>%n hand(s)</source>
        <translation>
            <numerusform>%n 人</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>loom::CardSection</name>
    <message>
        <source>Show fewer</source>
        <translation>收起</translation>
    </message>
</context>
<context>
    <name>loom::ChangeList</name>
    <message>
        <source>Changes</source>
        <translation>修改记录</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>修改</translation>
    </message>
    <message>
        <source>Makespan</source>
        <translation>完工时间</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>No changes yet</source>
        <translation>还没有修改</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s)</source>
        <translation>
            <numerusform>%n 次修改</numerusform>
        </translation>
    </message>
    <message>
        <source>Undoes this change and those after it</source>
        <translation>撤销这次修改及之后的修改</translation>
    </message>
    <message>
        <source>undo</source>
        <translation>撤销</translation>
    </message>
</context>
<context>
    <name>loom::ChangesView</name>
    <message>
        <source>What would help</source>
        <translation>怎样改进</translation>
    </message>
    <message>
        <source>Click to try it.</source>
        <translation>点击即可尝试。</translation>
    </message>
</context>
<context>
    <name>loom::ChartBoard</name>
    <message>
        <source>%1 at %2</source>
        <translation>%1，%2 时</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
</context>
<context>
    <name>loom::ChartsPanel</name>
    <message>
        <source>Throughput and utilisation over time</source>
        <translation>吞吐量与利用率随时间的变化</translation>
    </message>
    <message>
        <source>Busy cores</source>
        <translation>核心利用率</translation>
    </message>
    <message>
        <source>Waiting tasks</source>
        <translation>排队的任务</translation>
    </message>
    <message>
        <source>Tasks per second</source>
        <translation>每秒完成的任务数</translation>
    </message>
    <message>
        <source>Nodes up</source>
        <translation>在线节点数</translation>
    </message>
    <message>
        <source>Money spent</source>
        <translation>累计费用</translation>
    </message>
    <message>
        <source>Power</source>
        <translation>功率</translation>
    </message>
    <message>
        <source>CO2e so far</source>
        <translation>累计 CO2e</translation>
    </message>
    <message>
        <source>At %1: %2 tasks wait, %3 of the cores busy</source>
        <translation>%1 时：%2 个任务在排队，%3 的核心忙碌</translation>
    </message>
    <message>
        <source>At %1: %2 tasks per second, %3 of the cores busy</source>
        <translation>%1 时：每秒完成 %2 个任务，核心利用率 %3</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>dashed: baseline</source>
        <translation>虚线：基线</translation>
    </message>
</context>
<context>
    <name>loom::ClusterDraft</name>
    <message>
        <source>The cluster has no nodes yet.</source>
        <translation>集群还没有节点。</translation>
    </message>
    <message>
        <source>A drawing cannot hold all rules of this platform. Once it is edited directly, every transfer takes one fixed shortest route and every node with cores computes, so times may differ.</source>
        <translation>图中无法保留这个平台的全部规则。直接编辑之后，每次传输都走一条固定的最短路径，有核心的节点都参与计算，用时可能不同。</translation>
    </message>
    <message numerus="yes">
        <source>%n core(s)</source>
        <translation>
            <numerusform>%n 个核心</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of inputs</source>
        <translation>输入数据 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s)</source>
        <translation>
            <numerusform>%Ln 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>Drop it here: it joins %1</source>
        <translation>放在这里，加入 %1</translation>
    </message>
    <message>
        <source>with a link of %1.</source>
        <translation>链路带宽为 %1。</translation>
    </message>
    <message>
        <source>All links in the rack: %1</source>
        <translation>机架内的链路：%1</translation>
    </message>
    <message>
        <source>The links in the rack differ</source>
        <translation>机架内的链路不完全相同</translation>
    </message>
    <message>
        <source>+ add a node</source>
        <translation>+ 添加节点</translation>
    </message>
    <message>
        <source>make a copy of this rack</source>
        <translation>复制这个机架</translation>
    </message>
    <message>
        <source>Links: %1</source>
        <translation>%1 条链路</translation>
    </message>
    <message numerus="yes">
        <source>%n port(s) used</source>
        <translation>
            <numerusform>已用 %n 个端口</numerusform>
        </translation>
    </message>
    <message>
        <source>Loopback</source>
        <translation>回环链路</translation>
    </message>
    <message>
        <source>Backplane</source>
        <translation>背板</translation>
    </message>
    <message>
        <source>Links not drawn: %1.</source>
        <translation>有 %1 条链路未画出。</translation>
    </message>
    <message>
        <source>most common link outside racks: %1</source>
        <translation>机架外最常见的链路：%1</translation>
    </message>
    <message>
        <source>Drag from a node&apos;s edge to draw a link, or drag the node into a rack. The cluster can still be saved.</source>
        <translation>从节点边缘拖出一条链路，或把节点拖进机架。集群仍然可以保存。</translation>
    </message>
    <message>
        <source>all nodes are connected</source>
        <translation>所有节点都已连通</translation>
    </message>
    <message>
        <source>the platform declares no route from %1 to %2</source>
        <translation>平台没有声明从 %1 到 %2 的路由</translation>
    </message>
    <message numerus="yes">
        <source>%1 in %n rack(s)</source>
        <translation>
            <numerusform>%n 个机架，%1</numerusform>
        </translation>
    </message>
    <message>
        <source>Computes</source>
        <translation>总算力</translation>
    </message>
    <message>
        <source>Cores</source>
        <translation>核心</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>内存</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>none (storage)</source>
        <translation>无（存储节点）</translation>
    </message>
    <message>
        <source>Fails every</source>
        <translation>平均无故障时间</translation>
    </message>
    <message>
        <source>never</source>
        <translation>永不</translation>
    </message>
    <message>
        <source>Speed of a core</source>
        <translation>单核速度</translation>
    </message>
    <message>
        <source>Bandwidth</source>
        <translation>带宽</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>half duplex</source>
        <translation>半双工</translation>
    </message>
    <message>
        <source>Direction</source>
        <translation>方向</translation>
    </message>
    <message>
        <source>Cut every</source>
        <translation>平均中断间隔</translation>
    </message>
    <message>
        <source>Person</source>
        <translation>标注员</translation>
    </message>
    <message>
        <source>a machine</source>
        <translation>计算机</translation>
    </message>
    <message>
        <source>GPUs</source>
        <translation>GPU 数</translation>
    </message>
    <message>
        <source>Racks are collapsed; their nodes are in the table.</source>
        <translation>机架已折叠，节点见表格。</translation>
    </message>
    <message>
        <source>The cluster is collapsed; its nodes are in the table.</source>
        <translation>集群已折叠，节点见表格。</translation>
    </message>
    <message>
        <source>no route to the others</source>
        <translation>与其他节点不连通</translation>
    </message>
    <message>
        <source>%1 has no route to the other nodes.</source>
        <translation>%1 与其他节点不连通。</translation>
    </message>
    <message>
        <source>%1 nodes have no route to the others: %2</source>
        <translation>有 %1 个节点与其他节点不连通：%2</translation>
    </message>
    <message numerus="yes">
        <source>every node reaches every other; the longest route has %n link(s), %1</source>
        <translation>
            <numerusform>节点两两连通；最长的路径经过 %n 条链路，延迟 %1</numerusform>
        </translation>
    </message>
    <message>
        <source>symmetric</source>
        <translation>对称</translation>
    </message>
    <message>
        <source>asymmetric</source>
        <translation>不对称</translation>
    </message>
    <message>
        <source>Reverse bandwidth</source>
        <translation>反向带宽</translation>
    </message>
</context>
<context>
    <name>loom::ClusterPage</name>
    <message>
        <source>Select</source>
        <translation>选择</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>Switch</source>
        <translation>交换机</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>One switch</source>
        <translation>一台交换机</translation>
    </message>
    <message>
        <source>Two racks</source>
        <translation>两个机架</translation>
    </message>
    <message>
        <source>Fat tree</source>
        <translation>胖树</translation>
    </message>
    <message>
        <source>Torus</source>
        <translation>环面网络</translation>
    </message>
    <message>
        <source>Three sites</source>
        <translation>三个站点</translation>
    </message>
    <message>
        <source>Double-click empty space: a node. Drag from a node&apos;s edge: a link.</source>
        <translation>双击空白处添加节点；从节点边缘拖出链路。</translation>
    </message>
    <message>
        <source>Align</source>
        <translation>对齐</translation>
    </message>
    <message>
        <source>Cut it in a run…</source>
        <translation>在运行中切断…</translation>
    </message>
    <message>
        <source>Tidy up</source>
        <translation>自动排列</translation>
    </message>
    <message>
        <source>Stock: %1</source>
        <translation>内置：%1</translation>
    </message>
    <message>
        <source>Shape</source>
        <translation>拓扑</translation>
    </message>
    <message>
        <source>model %1</source>
        <translation>模型 %1</translation>
    </message>
    <message>
        <source>Network model</source>
        <translation>网络模型</translation>
    </message>
    <message>
        <source>Compute model</source>
        <translation>计算模型</translation>
    </message>
    <message>
        <source>platform %1</source>
        <translation>平台 %1</translation>
    </message>
    <message>
        <source>add a rack</source>
        <translation>添加机架</translation>
    </message>
    <message>
        <source>add a switch</source>
        <translation>添加交换机</translation>
    </message>
    <message>
        <source>add storage</source>
        <translation>添加存储</translation>
    </message>
    <message>
        <source>add a node</source>
        <translation>添加节点</translation>
    </message>
    <message>
        <source>connect %1 to %2</source>
        <translation>连接 %1 与 %2</translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>移动 %1</translation>
    </message>
    <message>
        <source>%1 into %2</source>
        <translation>%1 移入 %2</translation>
    </message>
    <message>
        <source>align %1</source>
        <translation>对齐 %1</translation>
    </message>
    <message>
        <source>tidy up</source>
        <translation>自动排列</translation>
    </message>
    <message>
        <source>cut %1</source>
        <translation>切断 %1</translation>
    </message>
    <message>
        <source>duplicate %1</source>
        <translation>创建 %1 的副本</translation>
    </message>
</context>
<context>
    <name>loom::ClusterView</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>The nodes by rack with their load, queue and transfers at the cursor&apos;s time</source>
        <translation>按机架列出的节点，及其在光标时刻的负载、队列和传输</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Rack</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Task</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>Busy slots</source>
        <translation>忙碌槽位</translation>
    </message>
    <message>
        <source>Slots</source>
        <translation>槽位</translation>
    </message>
    <message>
        <source>Queued</source>
        <translation>排队中</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>The nodes appear here once a scenario is open.</source>
        <translation>打开场景后，节点会显示在这里。</translation>
    </message>
    <message>
        <source>Battery: %1 %</source>
        <translation>电量：%1%</translation>
    </message>
    <message>
        <source>Handed over to %1; it began at %2</source>
        <translation>已切换到 %1；起初在 %2</translation>
    </message>
    <message>
        <source>%1, latency %2</source>
        <translation>%1，延迟 %2</translation>
    </message>
    <message>
        <source>every flow gets the full bandwidth</source>
        <translation>每个流都得到全部带宽</translation>
    </message>
    <message>
        <source>%1 in use: %2</source>
        <translation>占用 %1：%2</translation>
    </message>
    <message numerus="yes">
        <source>%n flow(s)</source>
        <translation>
            <numerusform>%n 个流</numerusform>
        </translation>
    </message>
    <message>
        <source>Node or link</source>
        <translation>节点或链路</translation>
    </message>
    <message>
        <source>Bandwidth</source>
        <translation>带宽</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Utilisation</source>
        <translation>利用率</translation>
    </message>
    <message>
        <source>Flows</source>
        <translation>传输数</translation>
    </message>
    <message>
        <source>Select the busiest link</source>
        <translation>选中最繁忙的链路</translation>
    </message>
</context>
<context>
    <name>loom::CommandDialog</name>
    <message>
        <source>one for each core</source>
        <translation>每个核心一个</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>Measure a command on these files</source>
        <translation>在这些文件上测量一条命令</translation>
    </message>
    <message>
        <source>A folder, or a folder with a pattern such as /*.png</source>
        <translation>一个文件夹，或带有 /*.png 这类模式的文件夹</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>规划</translation>
    </message>
    <message>
        <source>Inputs</source>
        <translation>输入</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>{} stands for a file. The command runs in %1.</source>
        <translation>{} 代表一个文件。命令在 %1 中运行。</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>工作者</translation>
    </message>
    <message>
        <source>Sample</source>
        <translation>样本</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Measure again</source>
        <translation>重新测量</translation>
    </message>
    <message>
        <source>Run the sample</source>
        <translation>运行样本</translation>
    </message>
    <message>
        <source>Run the command?</source>
        <translation>运行这条命令？</translation>
    </message>
    <message>
        <source>This command really runs, once for each input in %1. It can do all that you can, such as deleting your files.</source>
        <translation>这条命令会实际运行，对 %1 中的每个输入各运行一次。你能做的它都能做，例如删除你的文件。</translation>
    </message>
    <message>
        <source>Run all inputs</source>
        <translation>运行全部输入</translation>
    </message>
    <message>
        <source>those of the folder</source>
        <translation>文件夹中的数量</translation>
    </message>
    <message>
        <source>Inputs to plan for</source>
        <translation>要规划的输入数</translation>
    </message>
    <message>
        <source>Type a command to learn how long it takes for all these files.</source>
        <translation>输入一条命令，即可知道它处理所有这些文件需要多久。</translation>
    </message>
</context>
<context>
    <name>loom::ComparePage</name>
    <message>
        <source>The runs compared</source>
        <translation>参与对比的运行</translation>
    </message>
    <message>
        <source>A double click or Enter opens the run</source>
        <translation>双击或按 Enter 打开这次运行</translation>
    </message>
    <message>
        <source>Distribution over the jobs</source>
        <translation>各作业的分布</translation>
    </message>
    <message>
        <source>Add…</source>
        <translation>添加…</translation>
    </message>
    <message>
        <source>Another scheduler</source>
        <translation>换一个调度器</translation>
    </message>
    <message>
        <source>A scheduler with parameters…</source>
        <translation>带参数的调度器…</translation>
    </message>
    <message>
        <source>A scheduler such as heft[insertion=false], or the path of a script:</source>
        <translation>调度器（如 heft[insertion=false]）或脚本的路径：</translation>
    </message>
    <message>
        <source>All systems</source>
        <translation>所有系统</translation>
    </message>
    <message>
        <source>The baseline: %1</source>
        <translation>基线：%1</translation>
    </message>
    <message>
        <source>Only a built-in scheduler or a saved script can be watched by itself.</source>
        <translation>只有内置调度器和已保存的脚本可以单独观看。</translation>
    </message>
    <message>
        <source>Drag a task to try another node or place.</source>
        <translation>拖动任务，试试别的节点或位置。</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
</context>
<context>
    <name>loom::CompareView</name>
    <message>
        <source>Runs side by side</source>
        <translation>并排对比多次运行</translation>
    </message>
</context>
<context>
    <name>loom::Comparison</name>
    <message>
        <source>Cancelled.</source>
        <translation>已取消。</translation>
    </message>
    <message>
        <source>At most %1 runs can stand side by side.</source>
        <translation>最多可以并排显示 %1 次运行。</translation>
    </message>
    <message>
        <source>compare %1</source>
        <translation>比较 %1</translation>
    </message>
    <message>
        <source>hide %1</source>
        <translation>隐藏 %1</translation>
    </message>
    <message>
        <source>%1, changed by hand</source>
        <translation>%1（手动调整）</translation>
    </message>
    <message>
        <source>move %1 to %2</source>
        <translation>把 %1 移到 %2</translation>
    </message>
</context>
<context>
    <name>loom::CostBars</name>
    <message>
        <source>Where the time went</source>
        <translation>时间花在了哪里</translation>
    </message>
    <message>
        <source>The critical chain of each run and each failover as a stacked bar</source>
        <translation>以堆叠条形显示每次运行的关键链和每次故障切换</translation>
    </message>
    <message>
        <source>Bar</source>
        <translation>条形</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>组成部分</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
</context>
<context>
    <name>loom::CostsPanel</name>
    <message>
        <source>computing</source>
        <translation>计算</translation>
    </message>
    <message>
        <source>moving</source>
        <translation>传输</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>recovering</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>wasted</source>
        <translation>浪费</translation>
    </message>
    <message>
        <source>without failures</source>
        <translation>无故障</translation>
    </message>
    <message>
        <source>this run</source>
        <translation>本次运行</translation>
    </message>
    <message>
        <source>detection</source>
        <translation>检测</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>loading</source>
        <translation>加载</translation>
    </message>
    <message>
        <source>redirect</source>
        <translation>重定向</translation>
    </message>
    <message>
        <source>failover at %1</source>
        <translation>%1 时的故障切换</translation>
    </message>
    <message>
        <source>The failures cost no time.</source>
        <translation>故障没有耽误时间。</translation>
    </message>
    <message>
        <source>The failures cost %1 (%2).</source>
        <translation>故障耽误了 %1（%2）。</translation>
    </message>
    <message>
        <source>False alarms: %1.</source>
        <translation>误报 %1 次。</translation>
    </message>
    <message>
        <source>Of the critical chain, %1 is recovering and %2 is wasted.</source>
        <translation>关键链上，恢复用了 %1，浪费了 %2。</translation>
    </message>
    <message>
        <source>Nothing on the critical chain was done twice.</source>
        <translation>关键链上没有重做的工作。</translation>
    </message>
    <message>
        <source>Compare with the run without failures</source>
        <translation>与没有故障的运行对比</translation>
    </message>
    <message>
        <source>baseline</source>
        <translation>基线</translation>
    </message>
    <message>
        <source>The run does not finish; the bar shows the completed part.</source>
        <translation>运行无法结束；条形只包含已完成的部分。</translation>
    </message>
    <message>
        <source>A crash was detected after %1 on average.</source>
        <translation>崩溃平均在 %1 后被发现。</translation>
    </message>
    <message>
        <source>Summed over the cores, %1 of work was wasted.</source>
        <translation>各核心合计浪费了 %1 的计算。</translation>
    </message>
    <message>
        <source>The breakdown of the makespan appears here once a run of tasks has ended.</source>
        <translation>含任务的运行结束后，这里会显示完工时间的构成。</translation>
    </message>
</context>
<context>
    <name>loom::CourseChart</name>
    <message>
        <source>Load over time</source>
        <translation>负载随时间变化</translation>
    </message>
</context>
<context>
    <name>loom::CoursePage</name>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>‹ Start page</source>
        <translation>‹ 开始页</translation>
    </message>
    <message>
        <source>You have done %1 of %2 lessons.</source>
        <translation>共 %2 课，你已学完 %1 课。</translation>
    </message>
    <message>
        <source>Guess first, then watch what happens. You may take them in any order.</source>
        <translation>先猜一猜，再看结果。顺序可以自己定。</translation>
    </message>
    <message>
        <source>Begin lesson %1</source>
        <translation>开始第 %1 课</translation>
    </message>
    <message>
        <source>Week %1 · %2</source>
        <translation>第 %1 周 · %2</translation>
    </message>
    <message>
        <source>Builds on: %1</source>
        <translation>先修课：%1</translation>
    </message>
    <message>
        <source>Open a lesson file…</source>
        <translation>打开课程文件…</translation>
    </message>
    <message>
        <source>A one-term course in %1 lessons.</source>
        <translation>一个学期，%1 节课。</translation>
    </message>
    <message>
        <source>Continue lesson %1</source>
        <translation>继续第 %1 课</translation>
    </message>
    <message>
        <source>These %1 lessons belong to no track.</source>
        <translation>这 %1 课不属于任何课程方向。</translation>
    </message>
    <message>
        <source>Reading: %1</source>
        <translation>阅读：%1</translation>
    </message>
    <message>
        <source>Lab: %1</source>
        <translation>实验：%1</translation>
    </message>
</context>
<context>
    <name>loom::CrowdAnswers</name>
    <message>
        <source>The whole job: formula and simulation</source>
        <translation>整个作业：公式与仿真</translation>
    </message>
    <message>
        <source>The model alone: simulation and real run</source>
        <translation>只看模型：仿真与实际运行</translation>
    </message>
    <message>
        <source>The simulation says %1.</source>
        <translation>仿真结果为 %1。</translation>
    </message>
    <message>
        <source>The formula says %1 of the labels are right, the simulation %2.</source>
        <translation>公式给出的正确率是 %1，仿真给出 %2。</translation>
    </message>
    <message>
        <source>The simulation says %1 of the labels are right.</source>
        <translation>仿真给出的正确率是 %1。</translation>
    </message>
    <message>
        <source>People are simulated; only your own answers are real.</source>
        <translation>标注员是仿真的，只有你自己的回答是真的。</translation>
    </message>
    <message>
        <source>Running on this computer…</source>
        <translation>正在本机上运行…</translation>
    </message>
    <message>
        <source>Simulation</source>
        <translation>仿真</translation>
    </message>
    <message>
        <source>Real run</source>
        <translation>实际运行</translation>
    </message>
    <message>
        <source>model-labelled</source>
        <translation>模型标注</translation>
    </message>
    <message>
        <source>time</source>
        <translation>用时</translation>
    </message>
    <message>
        <source>Threads on this computer: %1.</source>
        <translation>在本机上用了 %1 个线程。</translation>
    </message>
    <message>
        <source>The formulas give what is expected over all seeds; the simulation is one of them.</source>
        <translation>公式给出对所有种子的期望值；仿真只是其中一个种子的结果。</translation>
    </message>
    <message>
        <source>No formula applies to this crowd.</source>
        <translation>没有适用于这群标注员的公式。</translation>
    </message>
    <message>
        <source>The model classifies the same images in the simulation and on this computer.</source>
        <translation>模型在仿真中和在本机上识别的是同一批图片。</translation>
    </message>
    <message>
        <source>Of %1 images</source>
        <translation>共 %1 张图片</translation>
    </message>
    <message>
        <source>classified correctly</source>
        <translation>识别正确</translation>
    </message>
    <message>
        <source>correct among those</source>
        <translation>其中正确</translation>
    </message>
    <message>
        <source>On this computer the model gave every image the same label as in the simulation.</source>
        <translation>在本机上，模型对每张图片的标注都与仿真中相同。</translation>
    </message>
    <message>
        <source>On this computer the model labelled %1 of the images differently.</source>
        <translation>在本机上，模型对 %1 张图片的判断与仿真中不同。</translation>
    </message>
</context>
<context>
    <name>loom::CrowdDial</name>
    <message>
        <source>no end</source>
        <translation>未结束</translation>
    </message>
    <message>
        <source>Accuracy</source>
        <translation>正确率</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>费用</translation>
    </message>
    <message>
        <source>Finish time</source>
        <translation>完成时间</translation>
    </message>
    <message>
        <source>model alone</source>
        <translation>只用模型</translation>
    </message>
    <message>
        <source>cheaper</source>
        <translation>更便宜</translation>
    </message>
    <message>
        <source>people alone</source>
        <translation>只用人工</translation>
    </message>
    <message>
        <source>more answers</source>
        <translation>更多回答</translation>
    </message>
    <message>
        <source>was %1</source>
        <translation>之前 %1</translation>
    </message>
</context>
<context>
    <name>loom::CrowdFrontier</name>
    <message>
        <source>Threshold</source>
        <translation>阈值</translation>
    </message>
    <message>
        <source>Answers that must agree</source>
        <translation>需要一致的回答数</translation>
    </message>
    <message>
        <source>Answers per item</source>
        <translation>每道题目的回答数</translation>
    </message>
    <message>
        <source>Required vote margin</source>
        <translation>需要领先的票数</translation>
    </message>
    <message>
        <source>Required confidence</source>
        <translation>需要达到的置信度</translation>
    </message>
    <message>
        <source>Answers until trusted</source>
        <translation>获得信任所需的回答数</translation>
    </message>
    <message>
        <source>Required score</source>
        <translation>需要达到的分数</translation>
    </message>
</context>
<context>
    <name>loom::CrowdGrid</name>
    <message>
        <source>Items and people appear here once a crowd&apos;s run has begun.</source>
        <translation>众包运行开始后，这里显示题目和标注员。</translation>
    </message>
</context>
<context>
    <name>loom::CrowdSection</name>
    <message>
        <source>Who</source>
        <translation>标注员</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>题目</translation>
    </message>
    <message>
        <source>said</source>
        <translation>回答</translation>
    </message>
    <message>
        <source>when</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>报酬</translation>
    </message>
    <message>
        <source>The last %1 of %2:</source>
        <translation>共 %2 条，最近的 %1 条：</translation>
    </message>
    <message>
        <source>Selected item</source>
        <translation>选中的题目</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>Truth</source>
        <translation>真值</translation>
    </message>
    <message>
        <source>Model-labelled</source>
        <translation>模型标注</translation>
    </message>
    <message>
        <source>Its confidence</source>
        <translation>模型的置信度</translation>
    </message>
    <message>
        <source>Why nobody was asked:</source>
        <translation>为什么没有问人：</translation>
    </message>
    <message>
        <source>Why asking stopped:</source>
        <translation>为什么不再问：</translation>
    </message>
    <message>
        <source>Nobody has been asked yet.</source>
        <translation>还没有问过任何人。</translation>
    </message>
    <message>
        <source>Selected person</source>
        <translation>选中的标注员</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>回答数</translation>
    </message>
    <message>
        <source>Right so far</source>
        <translation>目前的正确率</translation>
    </message>
    <message>
        <source>True skill</source>
        <translation>真实水平</translation>
    </message>
    <message>
        <source>Estimated at the end</source>
        <translation>结束时的估计</translation>
    </message>
    <message>
        <source>Earned</source>
        <translation>所得报酬</translation>
    </message>
    <message>
        <source>Labelled so far</source>
        <translation>目前已标注</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Wrong labels</source>
        <translation>错误的标签</translation>
    </message>
    <message>
        <source>Paid, without the fee</source>
        <translation>已付报酬（不含平台费）</translation>
    </message>
    <message>
        <source>Click an item to see who said what.</source>
        <translation>点击一道题目，看看谁答了什么。</translation>
    </message>
    <message>
        <source>The final aggregation of all answers changed its label from %1 to %2.</source>
        <translation>最终聚合所有回答后，它的标签从 %1 变为 %2。</translation>
    </message>
</context>
<context>
    <name>loom::CurvePanel</name>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>The axis of the curves</source>
        <translation>曲线的横轴</translation>
    </message>
    <message>
        <source>By cluster size</source>
        <translation>随集群规模</translation>
    </message>
    <message>
        <source>By bandwidth</source>
        <translation>随带宽</translation>
    </message>
    <message>
        <source>By load (task times)</source>
        <translation>随负载（任务耗时）</translation>
    </message>
    <message>
        <source>For work of this size, use &apos;clusterloom sweep&apos;.</source>
        <translation>这么大的规模请使用“clusterloom sweep”。</translation>
    </message>
    <message>
        <source>This cannot be varied on this cluster.</source>
        <translation>在这个集群上无法改变这一项。</translation>
    </message>
    <message>
        <source>Only jobs and requests that arrive over time have a distribution.</source>
        <translation>只有陆续到达的作业和请求才有分布。</translation>
    </message>
    <message>
        <source>Percentile</source>
        <translation>百分位</translation>
    </message>
    <message>
        <source>By load (arrival rate)</source>
        <translation>随负载（到达速率）</translation>
    </message>
    <message>
        <source>Pareto front with %1</source>
        <translation>帕累托前沿：%1</translation>
    </message>
    <message>
        <source>Pareto front</source>
        <translation>帕累托前沿</translation>
    </message>
    <message>
        <source>Curves or Pareto front</source>
        <translation>曲线或帕累托前沿</translation>
    </message>
</context>
<context>
    <name>loom::DagView</name>
    <message>
        <source>Group automatically</source>
        <translation>自动分组</translation>
    </message>
    <message>
        <source>Single tasks</source>
        <translation>逐个显示任务</translation>
    </message>
    <message>
        <source>Group by kind</source>
        <translation>按类别分组</translation>
    </message>
    <message>
        <source>Critical path</source>
        <translation>关键路径</translation>
    </message>
    <message>
        <source>The task graph appears here.
Open a scenario or a workflow file (Ctrl+O), or drop one on the window.</source>
        <translation>任务图将显示在这里。
打开场景或工作流文件（Ctrl+O），或把文件拖到窗口上。</translation>
    </message>
    <message>
        <source>Arranging the tasks…</source>
        <translation>正在排布任务…</translation>
    </message>
    <message>
        <source>This workflow has no tasks.</source>
        <translation>这个工作流没有任务。</translation>
    </message>
    <message>
        <source>Task graph</source>
        <translation>任务图</translation>
    </message>
    <message>
        <source>The tasks of the workflow and what each depends on, coloured by state at the cursor&apos;s time</source>
        <translation>工作流的任务及其依赖，按光标时刻的状态着色</translation>
    </message>
    <message>
        <source>Grouping of tasks</source>
        <translation>任务的分组方式</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Back to the wider view (Esc)</source>
        <translation>返回上一级视图（Esc）</translation>
    </message>
    <message>
        <source>Kinds</source>
        <translation>类别</translation>
    </message>
    <message>
        <source>Tasks</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>Reading the file and scheduling…
This takes a while for many tasks; Ctrl+. cancels it.</source>
        <translation>正在读取文件并调度…
任务较多时需要一些时间；按 Ctrl+. 可取消。</translation>
    </message>
    <message>
        <source>Show single tasks or their kinds (V)</source>
        <translation>显示单个任务或其类别（V）</translation>
    </message>
    <message>
        <source>Show its tasks</source>
        <translation>显示其中的任务</translation>
    </message>
</context>
<context>
    <name>loom::DebugTools</name>
    <message>
        <source>Find a bug</source>
        <translation>查找缺陷</translation>
    </message>
    <message>
        <source>Try many seeds and fault plans, and open the smallest run that breaks a rule</source>
        <translation>尝试多个种子和故障方案，并打开违反规则的最小运行</translation>
    </message>
    <message>
        <source>Go to the violation</source>
        <translation>转到违规处</translation>
    </message>
    <message>
        <source>Back to my scenario</source>
        <translation>返回我的场景</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>代码</translation>
    </message>
    <message>
        <source>violation</source>
        <translation>违规</translation>
    </message>
    <message>
        <source>Cancel the search</source>
        <translation>取消查找</translation>
    </message>
    <message>
        <source>The trials differ in their seeds and faults.</source>
        <translation>每次试验使用不同的种子和故障。</translation>
    </message>
    <message>
        <source>This scenario cannot run.</source>
        <translation>此场景无法运行。</translation>
    </message>
    <message>
        <source>The program failed at %1.</source>
        <translation>程序在 %1 出错。</translation>
    </message>
    <message>
        <source>The rule “%1” broke at %2.</source>
        <translation>规则“%1”在 %2 被违反。</translation>
    </message>
    <message>
        <source>Checking this run…</source>
        <translation>正在检查本次运行…</translation>
    </message>
    <message>
        <source>All checks pass in this run.</source>
        <translation>本次运行通过了全部检查。</translation>
    </message>
    <message>
        <source>Click a message to open it.</source>
        <translation>点击消息即可查看内容。</translation>
    </message>
</context>
<context>
    <name>loom::DecisionModel</name>
    <message>
        <source>%1 would finish at the same time.</source>
        <translation>放在 %1 上会同时完成。</translation>
    </message>
    <message>
        <source>%1 would finish %2 earlier.</source>
        <translation>放在 %1 上会早 %2 完成。</translation>
    </message>
    <message>
        <source>The runner-up %1 is %2 later.</source>
        <translation>次优节点 %1 晚 %2。</translation>
    </message>
    <message>
        <source>%1 has the same value: %2 %3.</source>
        <translation>%1 的数值相同：%2 为 %3。</translation>
    </message>
    <message>
        <source>The runner-up is %1: %2 %3 against %4.</source>
        <translation>次优节点是 %1：%2 为 %3，所选节点为 %4。</translation>
    </message>
    <message>
        <source>.</source>
        <translation>。</translation>
    </message>
    <message>
        <source>Its %1 is %2.</source>
        <translation>次序依据：%1 = %2。</translation>
    </message>
    <message>
        <source>When the task&apos;s inputs would be on the node</source>
        <translation>任务的输入到达该节点的时间</translation>
    </message>
    <message>
        <source>When the task would start</source>
        <translation>任务开始的时间</translation>
    </message>
    <message>
        <source>When the task would finish</source>
        <translation>任务完成的时间</translation>
    </message>
    <message>
        <source>The number the scheduler compared; the smallest wins</source>
        <translation>调度器比较的数值，最小者胜出</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>Score</source>
        <translation>得分</translation>
    </message>
</context>
<context>
    <name>loom::DiagramCanvas</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
</context>
<context>
    <name>loom::Document</name>
    <message>
        <source>Untitled</source>
        <translation>未命名</translation>
    </message>
    <message>
        <source>Not saved: the text of the scenario has changes that are not applied. Correct or discard them in Build &gt; Text.</source>
        <translation>未保存：场景文本里有尚未应用的修改。请到“搭建”的“文本”页改正或放弃这些修改。</translation>
    </message>
    <message>
        <source>This stands for a list that is too long to show. Leave it as it was, or replace it.</source>
        <translation>这里代表一个过长而未显示的列表。请保持原样，或整个替换。</translation>
    </message>
    <message>
        <source>My scenario</source>
        <translation>我的场景</translation>
    </message>
</context>
<context>
    <name>loom::DurabilityPage</name>
    <message>
        <source>Layouts compared</source>
        <translation>各种存放方式对比</translation>
    </message>
    <message>
        <source>Causes of loss</source>
        <translation>丢失原因</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Racks</source>
        <translation>机架</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>A node is lost every</source>
        <translation>节点损毁间隔</translation>
    </message>
    <message>
        <source>A rack is lost every</source>
        <translation>机架损毁间隔</translation>
    </message>
    <message>
        <source>never</source>
        <translation>从不</translation>
    </message>
    <message>
        <source>A power cut every</source>
        <translation>停电间隔</translation>
    </message>
    <message>
        <source>Nodes lost in a cut</source>
        <translation>停电损毁的节点</translation>
    </message>
    <message>
        <source>Repair takes</source>
        <translation>修复用时</translation>
    </message>
    <message>
        <source>computed</source>
        <translation>自动计算</translation>
    </message>
    <message>
        <source>Layouts</source>
        <translation>存放方式</translation>
    </message>
    <message>
        <source>Nines of durability of the whole cluster</source>
        <translation>整个集群的持久性有几个 9</translation>
    </message>
    <message>
        <source>Bar: formula. Dot and line: simulation, 95 % interval. Three nines are a chance of 0.1 %.</source>
        <translation>条形：公式。圆点和横线：仿真及其 95% 区间。3 个 9 即概率 0.1%。</translation>
    </message>
    <message>
        <source>%1 in %2× the space</source>
        <translation>%1，占 %2 倍空间</translation>
    </message>
    <message>
        <source>Computing the probability of data loss…</source>
        <translation>正在计算数据丢失的概率…</translation>
    </message>
    <message>
        <source>Reset to the scenario&apos;s values</source>
        <translation>恢复为场景中的数值</translation>
    </message>
    <message>
        <source>Simultaneous failures</source>
        <translation>同时发生的故障</translation>
    </message>
    <message>
        <source>Time horizon</source>
        <translation>时间范围</translation>
    </message>
</context>
<context>
    <name>loom::DurabilityStudy</name>
    <message>
        <source>Separate layouts with spaces, as in 3 6+3 3@random 3@copysets[scatter=4].</source>
        <translation>各存放方式之间用空格分开，例如 3 6+3 3@random 3@copysets[scatter=4]。</translation>
    </message>
</context>
<context>
    <name>loom::EditQueue</name>
    <message>
        <source>What was selected is not there any more.</source>
        <translation>选中的内容已经不存在。</translation>
    </message>
    <message>
        <source>The scenario could not be opened again after saving: %1</source>
        <translation>这样保存的场景将无法再打开：%1</translation>
    </message>
    <message numerus="yes">
        <source>Also deleted: %n planned failure(s) of nodes or links that are gone.</source>
        <translation>
            <numerusform>有 %n 个预设故障涉及已不存在的节点或链路，已一并删除。</numerusform>
        </translation>
    </message>
    <message>
        <source>Positions are kept only for a drawing, and as a drawing this may run differently. Its boxes can be moved once something else in it has been edited.</source>
        <translation>只有绘制的图才会保存位置，而转为绘制的图后，运行结果可能不同。编辑其中的其他内容后，就可以移动方框。</translation>
    </message>
    <message>
        <source>This drawing now replaces the generator %1 and its parameters. Ctrl+Z brings it back.</source>
        <translation>这幅图现已取代生成器 %1 及其参数。按 Ctrl+Z 可恢复。</translation>
    </message>
</context>
<context>
    <name>loom::EditorPage</name>
    <message>
        <source>Applying the change…</source>
        <translation>正在应用修改…</translation>
    </message>
    <message>
        <source>Drawing…</source>
        <translation>正在绘制…</translation>
    </message>
    <message>
        <source>Add: %1</source>
        <translation>添加%1</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Edit in the form</source>
        <translation>在表单中编辑</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>全选</translation>
    </message>
    <message>
        <source>rename %1 to %2</source>
        <translation>%1 改名为 %2</translation>
    </message>
    <message>
        <source>%1: %2 %3</source>
        <translation>%1：%2 %3</translation>
    </message>
    <message>
        <source>Use a file</source>
        <translation>使用文件</translation>
    </message>
    <message>
        <source>Start from one of these, or double-click an empty place.</source>
        <translation>选一个模板开始，或双击空白处。</translation>
    </message>
    <message>
        <source>This cannot be drawn: %1</source>
        <translation>无法画出：%1</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>没有任何改动。</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>剪切</translation>
    </message>
    <message>
        <source>cut %1</source>
        <comment>to the clipboard</comment>
        <translation>剪切 %1</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>创建副本</translation>
    </message>
    <message>
        <source>duplicate %1</source>
        <translation>创建 %1 的副本</translation>
    </message>
    <message>
        <source>paste %1</source>
        <translation>粘贴 %1</translation>
    </message>
</context>
<context>
    <name>loom::EventLogModel</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>What</source>
        <translation>对象</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
</context>
<context>
    <name>loom::ExercisePage</name>
    <message>
        <source>Continue my exercise</source>
        <translation>继续编写我的习题</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>题目</translation>
    </message>
    <message>
        <source>Solution</source>
        <translation>解答</translation>
    </message>
    <message>
        <source>Your exercise</source>
        <translation>你的习题</translation>
    </message>
    <message>
        <source>Figure of the exercise</source>
        <translation>习题的图</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>示例</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Export a sheet</source>
        <translation>导出习题页</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>✓ The algorithm can run like this.</source>
        <translation>✓ 算法可以这样运行。</translation>
    </message>
    <message>
        <source>Write an exercise, or begin with one of the examples.</source>
        <translation>写一道习题，或从一个示例开始。</translation>
    </message>
    <message>
        <source>It is solved and drawn as you type.</source>
        <translation>输入的同时就会求解并绘图。</translation>
    </message>
    <message>
        <source>Add a question in a line that begins with “Ask:”.</source>
        <translation>用以“Ask:”开头的一行添加问题。</translation>
    </message>
    <message>
        <source>That is the state before line %1.</source>
        <translation>这是第 %1 行之前的状态。</translation>
    </message>
    <message>
        <source>Save the exercise</source>
        <translation>保存习题</translation>
    </message>
    <message>
        <source>Exercises</source>
        <translation>习题</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>已保存为 %1。</translation>
    </message>
    <message>
        <source>Export the question</source>
        <translation>导出题目</translation>
    </message>
    <message>
        <source>Export the question and its solution</source>
        <translation>导出题目和解答</translation>
    </message>
    <message>
        <source>Sheet</source>
        <translation>习题页</translation>
    </message>
    <message>
        <source>Figure</source>
        <translation>图</translation>
    </message>
    <message>
        <source>Variants for a class…</source>
        <translation>为全班生成变式…</translation>
    </message>
    <message>
        <source>Unsaved exercise</source>
        <translation>未保存的练习</translation>
    </message>
    <message>
        <source>The exercise has changes that are not saved. Save them?</source>
        <translation>练习有未保存的更改。要保存吗？</translation>
    </message>
</context>
<context>
    <name>loom::ExportDialog</name>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>What to export</source>
        <translation>要导出的内容</translation>
    </message>
    <message>
        <source>Copied.</source>
        <translation>已复制。</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>已保存 %1。</translation>
    </message>
    <message>
        <source>Stopped: nothing was written.</source>
        <translation>已停止：没有写入任何内容。</translation>
    </message>
    <message>
        <source>&amp;Export</source>
        <translation>导出(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>停止(&amp;T)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Copies the picture or the table to the clipboard</source>
        <translation>把图片或表格复制到剪贴板</translation>
    </message>
    <message>
        <source>Copying…</source>
        <translation>正在复制…</translation>
    </message>
    <message>
        <source>Writing %1 …</source>
        <translation>正在写入 %1…</translation>
    </message>
    <message>
        <source>Stopping …</source>
        <translation>正在停止…</translation>
    </message>
    <message>
        <source>These files already exist. Replace them?</source>
        <translation>以下文件已存在。要替换吗？</translation>
    </message>
</context>
<context>
    <name>loom::ExportForm</name>
    <message>
        <source>&amp;Replace the names of users</source>
        <translation>替换用户名(&amp;R)</translation>
    </message>
    <message>
        <source>Choo&amp;se…</source>
        <translation>选择(&amp;S)…</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Scale</source>
        <translation>缩放</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>Leaves out</source>
        <translation>舍去的内容</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Users become user1, user2 and so on, also inside the names of tasks</source>
        <translation>用户改称 user1、user2 等，任务名称中的用户名也一并替换</translation>
    </message>
    <message>
        <source>&amp;Format:</source>
        <translation>格式(&amp;F)：</translation>
    </message>
    <message>
        <source>Sca&amp;le:</source>
        <translation>缩放(&amp;L)：</translation>
    </message>
    <message>
        <source>Lan&amp;guage:</source>
        <translation>语言(&amp;G)：</translation>
    </message>
    <message>
        <source>Ta&amp;ble:</source>
        <translation>表格(&amp;B)：</translation>
    </message>
    <message>
        <source>Leaves out:</source>
        <translation>舍去的内容：</translation>
    </message>
    <message>
        <source>F&amp;ile:</source>
        <translation>文件(&amp;I)：</translation>
    </message>
    <message>
        <source>SVG, shapes and text</source>
        <translation>SVG，图形和文字</translation>
    </message>
    <message>
        <source>PDF, shapes and text</source>
        <translation>PDF，图形和文字</translation>
    </message>
    <message>
        <source>PNG, pixels</source>
        <translation>PNG，像素</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Folder of the tables</source>
        <translation>存放表格的文件夹</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>The figure is being computed…</source>
        <translation>正在计算插图…</translation>
    </message>
    <message>
        <source>also writes %1</source>
        <translation>同时写入 %1</translation>
    </message>
    <message>
        <source>the command cannot repeat what was measured beyond the real run&apos;s schedule</source>
        <translation>命令只能重现实际运行的时间线，不能重现其他实测结果</translation>
    </message>
    <message>
        <source>Picture pixels per screen pixel</source>
        <translation>屏幕上每个像素对应图片的像素数</translation>
    </message>
    <message>
        <source>In this export:</source>
        <translation>本次舍去：</translation>
    </message>
</context>
<context>
    <name>loom::ExternalDialog</name>
    <message>
        <source>Run an external program</source>
        <translation>运行外部程序</translation>
    </message>
    <message>
        <source>The program must speak Maelstrom&apos;s protocol. It is started once for each node, with full access to your files and network. Start only a program that you trust.</source>
        <translation>程序必须使用 Maelstrom 协议。每个节点各启动一个进程，它们可以完全访问你的文件和网络。请只启动你信任的程序。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Start the program</source>
        <translation>启动程序</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>选择文件…</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>工作负载</translation>
    </message>
    <message>
        <source>The open scenario</source>
        <translation>当前打开的场景</translation>
    </message>
    <message>
        <source>The program is running in real time…</source>
        <translation>程序正在实时运行…</translation>
    </message>
    <message>
        <source>real run</source>
        <translation>实际运行</translation>
    </message>
</context>
<context>
    <name>loom::FailureActions</name>
    <message>
        <source>Undo the crash</source>
        <translation>撤销崩溃</translation>
    </message>
    <message>
        <source>Undo the failure</source>
        <translation>撤销故障</translation>
    </message>
    <message>
        <source>Move it to the cursor</source>
        <translation>移到光标处</translation>
    </message>
</context>
<context>
    <name>loom::FailureCounts</name>
    <message>
        <source>In this run</source>
        <translation>本次运行</translation>
    </message>
    <message>
        <source>Node crashes</source>
        <translation>节点崩溃次数</translation>
    </message>
    <message>
        <source>Next failure after the run: %1</source>
        <translation>运行结束后的下一次故障：%1</translation>
    </message>
    <message>
        <source>Changes of a node&apos;s speed</source>
        <translation>节点速度变化次数</translation>
    </message>
    <message>
        <source>Pauses of nodes</source>
        <translation>节点暂停次数</translation>
    </message>
    <message>
        <source>Disks failed</source>
        <translation>磁盘故障次数</translation>
    </message>
    <message>
        <source>Links cut</source>
        <translation>链路中断次数</translation>
    </message>
    <message>
        <source>Network partitions</source>
        <translation>网络分区次数</translation>
    </message>
    <message>
        <source>Messages lost</source>
        <translation>丢失的消息</translation>
    </message>
    <message>
        <source>Transfers lost</source>
        <translation>中断的传输</translation>
    </message>
    <message>
        <source>Scheduler crashes</source>
        <translation>调度器崩溃次数</translation>
    </message>
    <message>
        <source>Corrupt results</source>
        <translation>损坏的结果</translation>
    </message>
    <message>
        <source>Corrupt transfers</source>
        <translation>损坏的传输</translation>
    </message>
    <message>
        <source>Tasks dropped</source>
        <translation>丢弃的任务</translation>
    </message>
    <message>
        <source>Failed attempts</source>
        <translation>失败的尝试</translation>
    </message>
    <message>
        <source>Core time lost</source>
        <translation>损失的核心时间</translation>
    </message>
    <message>
        <source>Downtime of all nodes</source>
        <translation>节点宕机总时长</translation>
    </message>
    <message>
        <source>Nodes crashed or reclaimed</source>
        <translation>崩溃或被回收的节点</translation>
    </message>
    <message>
        <source>Data replicas lost</source>
        <translation>丢失的数据副本</translation>
    </message>
    <message>
        <source>Disk corruptions</source>
        <translation>磁盘数据损坏次数</translation>
    </message>
    <message>
        <source>Nodes suspected dead</source>
        <translation>节点疑似故障次数</translation>
    </message>
    <message>
        <source>Effects of failures</source>
        <translation>故障的影响</translation>
    </message>
</context>
<context>
    <name>loom::FailuresPage</name>
    <message>
        <source>Previous</source>
        <translation>上一页</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一页</translation>
    </message>
    <message>
        <source>Add a failure</source>
        <translation>添加故障</translation>
    </message>
    <message>
        <source>Remove all</source>
        <translation>全部移除</translation>
    </message>
    <message>
        <source>all failures removed</source>
        <translation>移除全部故障</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>For all failures</source>
        <translation>对所有故障</translation>
    </message>
    <message>
        <source>Not changed: %1</source>
        <translation>未修改：%1</translation>
    </message>
    <message>
        <source>Or: “%1 crashes at 10 s”, “the rack&apos;s power at 02:00”, “%1 pauses for 20 s at 5 min”, “a disk fails every 2 years, Weibull”, “1 % of attempts fail”.</source>
        <translation>或者：“%1 在 10 秒时崩溃”“机架在 02:00 断电”“%1 在 5 分钟时暂停 20 秒”“磁盘每两年故障一次，韦布尔分布”“1% 的尝试失败”。</translation>
    </message>
    <message>
        <source>a node fails every 3 days, back after 30 min</source>
        <translation>每个节点每 3 天故障一次，30 分钟后恢复</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>添加</translation>
    </message>
    <message>
        <source>Failures %1 to %2 of %3</source>
        <translation>共 %3 项故障，显示第 %1 至 %2 项</translation>
    </message>
    <message>
        <source>No failures are planned</source>
        <translation>尚未设置故障</translation>
    </message>
    <message numerus="yes">
        <source>%n failure(s)</source>
        <translation>
            <numerusform>%n 项故障</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter adds: %1</source>
        <translation>按 Enter 添加：%1</translation>
    </message>
    <message>
        <source>The current scenario cannot run. This is the last version that could.</source>
        <translation>当前场景无法运行。这里显示的是最近一个能运行的版本。</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Fault tolerance</source>
        <translation>容错</translation>
    </message>
    <message>
        <source>A system has its own retries, speculative execution and checkpoints. Set them as its parameters on the Scheduler page; the settings below cannot be used with it.</source>
        <translation>系统有自己的重试、推测执行和检查点机制。请在“调度器”页的系统参数中设置；下列设置不能与系统同时使用。</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Replication and speculative execution</source>
        <translation>副本与推测执行</translation>
    </message>
    <message>
        <source>Checkpoints and lineage</source>
        <translation>检查点与血缘</translation>
    </message>
    <message>
        <source>Failure detection and failover</source>
        <translation>故障检测与故障切换</translation>
    </message>
    <message>
        <source>Load shedding</source>
        <translation>过载丢弃</translation>
    </message>
    <message>
        <source>Data storage</source>
        <translation>数据存储</translation>
    </message>
    <message>
        <source>Describe a failure</source>
        <translation>用一句话描述故障</translation>
    </message>
</context>
<context>
    <name>loom::FatePanel</name>
    <message>
        <source>What would happen if …</source>
        <translation>假如不是这样，会怎样？</translation>
    </message>
    <message>
        <source>Request to the selected process</source>
        <translation>发给所选进程的请求</translation>
    </message>
    <message>
        <source>Click a message or a row</source>
        <translation>点击一条消息或一行</translation>
    </message>
    <message>
        <source>What it carried, what became of it, and what else could have happened.</source>
        <translation>查看它的内容和结果，以及还可能发生什么。</translation>
    </message>
    <message>
        <source>It carried: %1</source>
        <translation>内容：%1</translation>
    </message>
    <message>
        <source>Sent at %1 and lost at %2: %3.</source>
        <translation>%1 发出，%2 丢失：%3。</translation>
    </message>
    <message>
        <source>Since %1.</source>
        <translation>起始时刻 %1。</translation>
    </message>
    <message>
        <source>%1 crashed at %2</source>
        <translation>%1 在 %2 时崩溃</translation>
    </message>
    <message>
        <source>Sent at %1; still in flight when the run ended.</source>
        <translation>%1 发出；运行结束时仍在途中。</translation>
    </message>
    <message>
        <source>Sent at %1, delivered after %2.</source>
        <translation>%1 发出，%2 后到达。</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>Send the request to this process at the cursor, and run again</source>
        <translation>在光标时刻向此进程发送请求，并重新运行</translation>
    </message>
    <message>
        <source>a message to this process</source>
        <translation>发给此进程的消息</translation>
    </message>
    <message>
        <source>a request, such as x=7</source>
        <translation>请求，例如 x=7</translation>
    </message>
    <message>
        <source>Sent at %1 and lost on its way: %2.</source>
        <translation>于 %1 发送，在途中丢失：%2。</translation>
    </message>
</context>
<context>
    <name>loom::FaultEditor</name>
    <message>
        <source>%1: %2 crashes</source>
        <translation>%1：%2 崩溃</translation>
    </message>
    <message>
        <source>without the crash of %1</source>
        <translation>去掉 %1 的崩溃</translation>
    </message>
    <message>
        <source>%1 without failures</source>
        <translation>%1（无故障）</translation>
    </message>
    <message>
        <source>%1 (added to run %2)</source>
        <translation>%1（基于运行 %2）</translation>
    </message>
</context>
<context>
    <name>loom::FaultMenu</name>
    <message>
        <source>Crash %1 here (at %2)</source>
        <translation>在 %2 使 %1 崩溃</translation>
    </message>
    <message>
        <source>Crash and repair %1</source>
        <translation>使 %1 崩溃后恢复</translation>
    </message>
    <message>
        <source>Fail the disk of %1</source>
        <translation>使 %1 的磁盘故障</translation>
    </message>
    <message>
        <source>The whole rack %1</source>
        <translation>整个机架 %1</translation>
    </message>
    <message>
        <source>The whole region %1</source>
        <translation>整个区域 %1</translation>
    </message>
    <message>
        <source>Crash the switch %1 here (at %2)</source>
        <translation>使交换机 %1 在此崩溃（%2）</translation>
    </message>
    <message>
        <source>Cut the cable of %1 here (at %2)</source>
        <translation>在此切断 %1 的链路（%2）</translation>
    </message>
    <message>
        <source>Cut and repair %1</source>
        <translation>切断 %1，随后恢复</translation>
    </message>
    <message>
        <source>End %1 with an error</source>
        <translation>使 %1 以错误结束</translation>
    </message>
    <message>
        <source>Corrupt the result of %1</source>
        <translation>损坏 %1 的结果</translation>
    </message>
    <message>
        <source>Slow down %1</source>
        <translation>使 %1 变慢</translation>
    </message>
    <message>
        <source>Pause %1</source>
        <translation>暂停 %1</translation>
    </message>
    <message>
        <source>Cut %1 off the network</source>
        <translation>将 %1 与网络隔离</translation>
    </message>
    <message>
        <source>Select a task, a node or a link to break it</source>
        <translation>先选中任务、节点或链路，再制造故障</translation>
    </message>
    <message>
        <source>Drop the message</source>
        <translation>丢弃这条消息</translation>
    </message>
    <message>
        <source>Repair %1</source>
        <translation>修复 %1</translation>
    </message>
</context>
<context>
    <name>loom::FigureForm</name>
    <message>
        <source>Caption:</source>
        <translation>图注：</translation>
    </message>
    <message>
        <source>Under the figure</source>
        <translation>印在图下</translation>
    </message>
    <message>
        <source>Dark colours</source>
        <translation>深色配色</translation>
    </message>
    <message>
        <source>One column</source>
        <translation>单栏</translation>
    </message>
    <message>
        <source>Two columns</source>
        <translation>双栏</translation>
    </message>
    <message>
        <source>Slide</source>
        <translation>幻灯片</translation>
    </message>
    <message>
        <source>Other</source>
        <translation>其他</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Caption</source>
        <translation>图注</translation>
    </message>
    <message>
        <source>Made for:</source>
        <translation>用途：</translation>
    </message>
    <message>
        <source>Width:</source>
        <translation>宽度：</translation>
    </message>
    <message>
        <source>Height:</source>
        <translation>高度：</translation>
    </message>
    <message>
        <source>Text size:</source>
        <translation>字号：</translation>
    </message>
    <message>
        <source>Resolution:</source>
        <translation>分辨率：</translation>
    </message>
    <message>
        <source>Command:</source>
        <translation>命令：</translation>
    </message>
    <message>
        <source>smallest text %1 pt</source>
        <translation>最小字号 %1 pt</translation>
    </message>
    <message>
        <source>too small for print: make the figure larger</source>
        <translation>文字太小，不适合印刷：请加大图的尺寸</translation>
    </message>
    <message>
        <source>Run this command in the figure&apos;s folder to recreate the figure. It is also stored in the file&apos;s metadata.</source>
        <translation>在插图所在的文件夹中运行此命令，即可重新生成插图。文件的元数据里也存有此命令。</translation>
    </message>
</context>
<context>
    <name>loom::FileLoader</name>
    <message>
        <source>platform %1</source>
        <translation>平台 %1</translation>
    </message>
    <message>
        <source>assumptions about %1</source>
        <translation>对 %1 的假设</translation>
    </message>
</context>
<context>
    <name>loom::FileOpener</name>
    <message>
        <source>Import report…</source>
        <translation>导入报告…</translation>
    </message>
    <message>
        <source>Workflow or cluster?</source>
        <translation>工作流还是集群？</translation>
    </message>
    <message>
        <source>%1 holds a workflow and the machines it ran on. Which do you want?</source>
        <translation>%1 中既有工作流，也有运行它的节点。你要用哪一个？</translation>
    </message>
    <message>
        <source>Open the workflow</source>
        <translation>打开工作流</translation>
    </message>
    <message>
        <source>Use the machines as the cluster</source>
        <translation>把这些节点用作集群</translation>
    </message>
    <message>
        <source>Not pasted: the clipboard holds no text.</source>
        <translation>未粘贴：剪贴板中没有文本。</translation>
    </message>
    <message>
        <source>Not pasted, line %1</source>
        <translation>未粘贴，第 %1 行</translation>
    </message>
    <message>
        <source>Not pasted</source>
        <translation>未粘贴</translation>
    </message>
    <message>
        <source>paste tasks</source>
        <translation>粘贴任务</translation>
    </message>
    <message>
        <source>Open scenario, workload, saved run or platform</source>
        <translation>打开场景、工作负载、运行记录或平台</translation>
    </message>
    <message>
        <source>Open platform</source>
        <translation>打开平台</translation>
    </message>
    <message>
        <source>Nothing opened yet</source>
        <translation>尚未打开过文件</translation>
    </message>
    <message>
        <source>This run was saved under earlier models. Changes and plans use today&apos;s, so their results may differ for that reason alone.</source>
        <translation>此运行是按旧版模型保存的。修改和规划使用当前模型，仅此一点就可能使结果不同。</translation>
    </message>
    <message>
        <source>Choose the folder of images for the model</source>
        <translation>为模型选择图像文件夹</translation>
    </message>
</context>
<context>
    <name>loom::FlowTableModel</name>
    <message>
        <source>its start-up</source>
        <translation>启动阶段</translation>
    </message>
    <message>
        <source>a disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>its own TCP window</source>
        <translation>自身的 TCP 窗口</translation>
    </message>
    <message>
        <source>a limit of its own</source>
        <translation>自身的速率上限</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n flow(s)</source>
        <translation>
            <numerusform>%1，%n 个流</numerusform>
        </translation>
    </message>
    <message>
        <source>starting</source>
        <translation>启动中</translation>
    </message>
    <message>
        <source>Rate</source>
        <translation>速率</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Route</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Limited by</source>
        <translation>受限于</translation>
    </message>
</context>
<context>
    <name>loom::FrontierView</name>
    <message>
        <source>Graph and frontier</source>
        <translation>图与前沿</translation>
    </message>
    <message>
        <source>The vertices of the graph with their values, and which of them are active at the cursor&apos;s time</source>
        <translation>图的顶点及其值，以及光标时刻哪些顶点是活跃的</translation>
    </message>
    <message>
        <source>The graph is being laid out.</source>
        <translation>正在计算图的布局。</translation>
    </message>
    <message>
        <source>This graph is only counted, so it has no vertices to draw.</source>
        <translation>这个图只做计数，没有可画的顶点。</translation>
    </message>
    <message>
        <source>The vertices of a graph appear here when it runs under the system pregel.</source>
        <translation>图在系统 pregel 下运行时，它的顶点会显示在这里。</translation>
    </message>
    <message>
        <source>Vertex</source>
        <translation>顶点</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Out-edges</source>
        <translation>出边</translation>
    </message>
    <message>
        <source>Colour by value</source>
        <translation>按值着色</translation>
    </message>
    <message>
        <source>Colour by state</source>
        <translation>按状态着色</translation>
    </message>
    <message>
        <source>Colour by partition</source>
        <translation>按分区着色</translation>
    </message>
</context>
<context>
    <name>loom::GapPanel</name>
    <message>
        <source>Why one scheduler loses</source>
        <translation>调度器落后的原因</translation>
    </message>
    <message>
        <source>The worse run</source>
        <translation>较差的运行</translation>
    </message>
    <message>
        <source>The better run</source>
        <translation>较好的运行</translation>
    </message>
    <message>
        <source>loses to</source>
        <translation>落后于</translation>
    </message>
    <message>
        <source>Choose two runs that finish.</source>
        <translation>请选择两次能完成的运行。</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>组成部分</translation>
    </message>
    <message>
        <source>There is no difference that can be split into parts.</source>
        <translation>没有可以分解的差距。</translation>
    </message>
    <message>
        <source>It loses because it misses the deadline or the budget.</source>
        <translation>它因超出截止时间或预算而落败。</translation>
    </message>
</context>
<context>
    <name>loom::GraphPanel</name>
    <message>
        <source>The run that the task graph shows</source>
        <translation>任务图显示的运行</translation>
    </message>
    <message>
        <source>The task graph under</source>
        <translation>任务图，调度器为</translation>
    </message>
</context>
<context>
    <name>loom::GuessForm</name>
    <message>
        <source>How sure?</source>
        <translation>有多大把握？</translation>
    </message>
    <message>
        <source>Clear all hands and start again…</source>
        <translation>清除所有举手记录，从头开始…</translation>
    </message>
    <message>
        <source>That is right. Now watch it happen.</source>
        <translation>猜对了。来看看它是怎么发生的。</translation>
    </message>
    <message>
        <source>Not yet. Try another number, or see what happens.</source>
        <translation>还不对。换个数再试，或者直接揭晓。</translation>
    </message>
    <message>
        <source>Your guess</source>
        <translation>你猜是多少</translation>
    </message>
    <message>
        <source>Am I close?</source>
        <translation>接近了吗？</translation>
    </message>
    <message>
        <source>Not at all</source>
        <translation>没把握</translation>
    </message>
    <message>
        <source>Fairly</source>
        <translation>有一些</translation>
    </message>
    <message>
        <source>Very</source>
        <translation>很有把握</translation>
    </message>
    <message>
        <source>In class: count hands (F4)</source>
        <translation>课堂上：统计举手（F4）</translation>
    </message>
    <message>
        <source>One less</source>
        <translation>减一人</translation>
    </message>
    <message>
        <source>Enter counts a hand; “12 x 5” counts five for 12.</source>
        <translation>按 Enter 记一人；“12 x 5”表示五人猜 12。</translation>
    </message>
    <message>
        <source>Each press of 1 to %1 counts a hand.</source>
        <translation>按 1 到 %1，每按一次记一人。</translation>
    </message>
    <message>
        <source>Backspace takes one back. So far: %1.</source>
        <translation>按 Backspace 撤回一人。已记 %1 人。</translation>
    </message>
    <message>
        <source>Type a number, such as %1.</source>
        <translation>请输入一个数，例如 %1。</translation>
    </message>
    <message>
        <source>Choose an answer first.</source>
        <translation>先选一个答案。</translation>
    </message>
    <message>
        <source>Say how sure you are (F3), or press again to go on without.</source>
        <translation>选一下有多大把握（F3）；不想选就再按一次。</translation>
    </message>
</context>
<context>
    <name>loom::HeatMap</name>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
</context>
<context>
    <name>loom::ImageWall</name>
    <message>
        <source>No image recognised yet</source>
        <translation>还没有识别任何图像</translation>
    </message>
    <message>
        <source>%1 classified</source>
        <translation>已分类 %1 张</translation>
    </message>
    <message>
        <source>%1 right, %2 wrong</source>
        <translation>认对 %1 张，认错 %2 张</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>图像</translation>
    </message>
    <message>
        <source>True class</source>
        <translation>真实类别</translation>
    </message>
    <message>
        <source>Confidence</source>
        <translation>置信度</translation>
    </message>
    <message>
        <source>predicted %1</source>
        <translation>预测为 %1</translation>
    </message>
    <message>
        <source>actual %1</source>
        <translation>实际为 %1</translation>
    </message>
    <message>
        <source>The first %1 misclassified images</source>
        <translation>最先认错的 %1 张</translation>
    </message>
    <message>
        <source>Misclassified images</source>
        <translation>认错的图像</translation>
    </message>
    <message>
        <source>Latest images and their predictions</source>
        <translation>最新的图像及识别结果</translation>
    </message>
    <message>
        <source>Predicted class</source>
        <translation>预测类别</translation>
    </message>
    <message>
        <source>%1 timed</source>
        <translation>已计时 %1 张</translation>
    </message>
    <message>
        <source>%1 classified, %2 wrong</source>
        <translation>已分类 %1 张，错 %2 张</translation>
    </message>
</context>
<context>
    <name>loom::ImportDialog</name>
    <message>
        <source>Import report</source>
        <translation>导入报告</translation>
    </message>
    <message>
        <source>What was read, assumed and dropped</source>
        <translation>读取、假设和舍弃的内容</translation>
    </message>
    <message>
        <source>Co&amp;py the report</source>
        <translation>复制报告(&amp;P)</translation>
    </message>
    <message>
        <source>Stop reading</source>
        <translation>停止读取</translation>
    </message>
    <message>
        <source>Read again with &amp;these</source>
        <translation>按这些设置重新读取(&amp;T)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Reading the file …</source>
        <translation>正在读取文件…</translation>
    </message>
    <message>
        <source>Defaults for missing values</source>
        <translation>缺失数据的默认值</translation>
    </message>
    <message>
        <source>The workload of this scenario is not in a separate file, so nothing was imported.</source>
        <translation>这个场景的工作负载就写在场景文件里，没有导入别的文件。</translation>
    </message>
    <message>
        <source>The tasks of this scenario come from several sources. The Scenario panel lists warnings about their files; open a file by itself for its report.</source>
        <translation>这个场景的任务有多个来源。各文件的警告列在“场景”面板中；单独打开一个文件，可以查看它的导入报告。</translation>
    </message>
</context>
<context>
    <name>loom::InputWatch</name>
    <message>
        <source>%1 has changed and cannot be used, so the results are out of date: %2</source>
        <translation>%1 已更改且无法使用，因此结果已过时：%2</translation>
    </message>
    <message>
        <source>%1 has changed and was read again.</source>
        <translation>%1 已更改，已重新读取。</translation>
    </message>
</context>
<context>
    <name>loom::InspectorPanel</name>
    <message>
        <source>began at %1, took %2</source>
        <translation>始于 %1，用时 %2</translation>
    </message>
    <message>
        <source>began at %1, took %2, on %3</source>
        <translation>始于 %1，用时 %2，在 %3 上</translation>
    </message>
    <message>
        <source>Break…</source>
        <translation>制造故障…</translation>
    </message>
    <message>
        <source>Selected job</source>
        <translation>选中的作业</translation>
    </message>
    <message>
        <source>Selected task</source>
        <translation>选中的任务</translation>
    </message>
    <message>
        <source>Selected node</source>
        <translation>选中的节点</translation>
    </message>
    <message>
        <source>Selected link</source>
        <translation>选中的链路</translation>
    </message>
    <message>
        <source>Selected transfer</source>
        <translation>选中的传输</translation>
    </message>
    <message>
        <source>This run</source>
        <translation>本次运行</translation>
    </message>
    <message>
        <source>Nothing is open yet.</source>
        <translation>尚未打开任何内容。</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Timeouts</source>
        <translation>超时次数</translation>
    </message>
    <message>
        <source>Dropped tasks</source>
        <translation>丢弃的任务</translation>
    </message>
    <message>
        <source>Corrupt, caught</source>
        <translation>已发现的损坏</translation>
    </message>
    <message>
        <source>Wrong results</source>
        <translation>错误结果</translation>
    </message>
    <message>
        <source>First wait</source>
        <translation>开始前等待</translation>
    </message>
    <message>
        <source>Response time</source>
        <translation>响应时间</translation>
    </message>
    <message>
        <source>Core time</source>
        <translation>核心时间</translation>
    </message>
    <message>
        <source>showing %1 of %2 workloads</source>
        <translation>共 %2 个工作负载，显示 %1 个</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类别</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>起始时刻</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>尝试次数</translation>
    </message>
    <message>
        <source>Work</source>
        <translation>计算量</translation>
    </message>
    <message>
        <source>Cores</source>
        <translation>核心</translation>
    </message>
    <message>
        <source>Parts</source>
        <translation>份数</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>内存</translation>
    </message>
    <message>
        <source>Recorded</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>Inputs</source>
        <translation>输入</translation>
    </message>
    <message numerus="yes">
        <source>%n task(s)</source>
        <translation>
            <numerusform>%n 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>Outputs</source>
        <translation>输出</translation>
    </message>
    <message>
        <source>up</source>
        <translation>在线</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>%1, shared by tasks that ask for %2; at most %3 at once</source>
        <translation>%1 个，由共需 %2 个核心的任务共享；同时最多 %3 个</translation>
    </message>
    <message>
        <source>%1 of %2 busy</source>
        <translation>共 %2 个，%1 个忙碌</translation>
    </message>
    <message>
        <source>Stores</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>Crashes</source>
        <translation>崩溃次数</translation>
    </message>
    <message>
        <source>Waiting here</source>
        <translation>在此等待</translation>
    </message>
    <message>
        <source>Done here</source>
        <translation>在此完成</translation>
    </message>
    <message>
        <source>Labels</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>已接收</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>Utilisation</source>
        <translation>利用率</translation>
    </message>
    <message>
        <source>%1 % over the run</source>
        <translation>全程 %1%</translation>
    </message>
    <message>
        <source>Crash %1 at %2</source>
        <translation>在 %2 使 %1 崩溃</translation>
    </message>
    <message>
        <source>Running …</source>
        <translation>运行中…</translation>
    </message>
    <message>
        <source>Blocks</source>
        <translation>数据块</translation>
    </message>
    <message>
        <source>This run has no tasks.</source>
        <translation>本次运行没有任务。</translation>
    </message>
    <message>
        <source>Scheduler down</source>
        <translation>调度器宕机</translation>
    </message>
    <message>
        <source>Click a job to see why it waited.</source>
        <translation>点击作业，查看它为什么等待。</translation>
    </message>
    <message>
        <source>Mean wait</source>
        <translation>平均等待时间</translation>
    </message>
    <message>
        <source>p95 wait</source>
        <translation>等待时间 p95</translation>
    </message>
    <message>
        <source>Makespan</source>
        <translation>完工时间</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>预计完工时间</translation>
    </message>
    <message>
        <source>Lower bound</source>
        <translation>下界</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>Failed attempts</source>
        <translation>失败的尝试</translation>
    </message>
    <message>
        <source>Stopped attempts</source>
        <translation>被停止的尝试</translation>
    </message>
    <message>
        <source>%1, %2 of core time</source>
        <translation>%1 次，核心时间 %2</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>恢复状态</translation>
    </message>
    <message>
        <source>Lost messages</source>
        <translation>丢失的消息</translation>
    </message>
    <message>
        <source> per core</source>
        <translation>/核心</translation>
    </message>
    <message>
        <source>Mean response time</source>
        <translation>平均响应时间</translation>
    </message>
    <message>
        <source>p99 response time</source>
        <translation>p99 响应时间</translation>
    </message>
    <message>
        <source>Data moved</source>
        <translation>传输量</translation>
    </message>
    <message>
        <source>Checkpoints</source>
        <translation>检查点</translation>
    </message>
    <message>
        <source>GPUs</source>
        <translation>GPU</translation>
    </message>
    <message>
        <source>Preemptions</source>
        <translation>抢占次数</translation>
    </message>
</context>
<context>
    <name>loom::ItemWall</name>
    <message>
        <source>Wrong first</source>
        <translation>错误的在前</translation>
    </message>
    <message>
        <source>Items and their answers</source>
        <translation>题目及其回答</translation>
    </message>
    <message>
        <source>A card for each item, with the model&apos;s guess, the answers of people and the label</source>
        <translation>每道题目一张卡片，上面有模型的猜测、标注员的回答和标签</translation>
    </message>
    <message>
        <source>Items</source>
        <translation>题目</translation>
    </message>
    <message>
        <source>%1 of %2 labelled</source>
        <translation>已标注 %1 / %2</translation>
    </message>
    <message>
        <source>%1 model-labelled</source>
        <translation>模型标注 %1 道</translation>
    </message>
    <message>
        <source>%1 wrong</source>
        <translation>错误 %1 道</translation>
    </message>
    <message>
        <source>answer</source>
        <translation>回答</translation>
    </message>
    <message>
        <source>right answer</source>
        <translation>正确的回答</translation>
    </message>
    <message>
        <source>wrong answer</source>
        <translation>错误的回答</translation>
    </message>
    <message>
        <source>model-labelled guess</source>
        <translation>模型标注的猜测</translation>
    </message>
    <message>
        <source>is %1</source>
        <translation>应为 %1</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>题目</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>标签</translation>
    </message>
    <message>
        <source>Truth</source>
        <translation>真值</translation>
    </message>
    <message>
        <source>Model-labelled guess</source>
        <translation>模型标注的猜测</translation>
    </message>
    <message>
        <source>Confidence</source>
        <translation>置信度</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>回答数</translation>
    </message>
    <message>
        <source>Wrong answers</source>
        <translation>错误的回答数</translation>
    </message>
    <message>
        <source>Paid</source>
        <translation>报酬</translation>
    </message>
    <message>
        <source>Items, the wrong ones first</source>
        <translation>题目（错误的在前）</translation>
    </message>
    <message>
        <source>Items, lowest confidence first</source>
        <translation>题目（置信度最低的在前）</translation>
    </message>
    <message>
        <source>being answered</source>
        <translation>正在作答</translation>
    </message>
    <message>
        <source>gold</source>
        <translation>金标准</translation>
    </message>
</context>
<context>
    <name>loom::LabelSetStudy</name>
    <message>
        <source>Nobody has answered in this run.</source>
        <translation>这次运行中没有人作答。</translation>
    </message>
</context>
<context>
    <name>loom::LabellingPage</name>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
    <message>
        <source>Goal</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>Accuracy</source>
        <translation>正确率</translation>
    </message>
    <message>
        <source>Done by</source>
        <translation>截止时间</translation>
    </message>
    <message>
        <source>Budget</source>
        <translation>预算</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Share of the runs</source>
        <translation>达标运行的比例</translation>
    </message>
    <message>
        <source>Begins at</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>as the scenario says</source>
        <translation>按场景的设定</translation>
    </message>
    <message>
        <source>What would change the answer?</source>
        <translation>什么会改变答案？</translation>
    </message>
    <message>
        <source>Open a scenario in which people label items.</source>
        <translation>请打开一个由人来标注的场景。</translation>
    </message>
    <message>
        <source>Trying configurations…</source>
        <translation>正在尝试各种配置…</translation>
    </message>
    <message>
        <source>All configurations, the best first</source>
        <translation>所有配置，最优的在前</translation>
    </message>
    <message>
        <source>Give a budget and no accuracy to find the most accurate configuration for that money.</source>
        <translation>只填预算、不填正确率，即可找出该预算下正确率最高的配置。</translation>
    </message>
    <message>
        <source>This page finds the cheapest configuration that reaches an accuracy by a deadline. You can also open a table with the columns worker, item, label and truth.</source>
        <translation>本页寻找能在截止时间前达到目标正确率且费用最低的配置。也可以打开含 worker、item、label 和 truth 列的表格。</translation>
    </message>
    <message>
        <source>as high as possible</source>
        <translation>尽可能高</translation>
    </message>
    <message>
        <source>%1 configurations in %2 simulated runs</source>
        <translation>%1 种配置，共仿真 %2 次</translation>
    </message>
    <message>
        <source>any time</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>How do people label these items with an accuracy of {accuracy} by {deadline}, with a budget of {budget}?</source>
        <translation>怎样让标注员在 {deadline} 之前，以 {budget} 的预算达到 {accuracy} 的准确率？</translation>
    </message>
</context>
<context>
    <name>loom::LabellingPlanStudy</name>
    <message>
        <source>the plan&apos;s question</source>
        <translation>规划的条件</translation>
    </message>
</context>
<context>
    <name>loom::LabelsPage</name>
    <message>
        <source>Hard items</source>
        <translation>难标的题目</translation>
    </message>
    <message>
        <source>All workers</source>
        <translation>全部标注员</translation>
    </message>
    <message>
        <source>Who said what</source>
        <translation>谁答了什么</translation>
    </message>
    <message>
        <source>More answers</source>
        <translation>追加回答</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>标注员</translation>
    </message>
    <message>
        <source>Open a label set…</source>
        <translation>打开标注数据集…</translation>
    </message>
    <message>
        <source>Replay as a run</source>
        <translation>作为运行回放</translation>
    </message>
    <message>
        <source>Study the run</source>
        <translation>分析这次运行</translation>
    </message>
    <message>
        <source>Study a simulated crowd</source>
        <translation>分析一次仿真的众包</translation>
    </message>
    <message>
        <source>A label set is a CSV file with a line for each answer. Drop one anywhere in this window.</source>
        <translation>标注数据集是每个回答占一行的 CSV 文件，拖到窗口的任意位置即可。</translation>
    </message>
    <message>
        <source>The truth may be left out. You learn who is good at what, which items are hard, what more answers would bring and what the spammers cost.</source>
        <translation>真值可以没有。你会看到谁擅长什么、哪些题目难标、多问几个人能带来什么，以及乱答者花掉了多少钱。</translation>
    </message>
    <message>
        <source>Platform&apos;s fee</source>
        <translation>平台费</translation>
    </message>
    <message>
        <source>What the spammers cost</source>
        <translation>乱答者的费用</translation>
    </message>
    <message>
        <source>Open a label set</source>
        <translation>打开标注数据集</translation>
    </message>
    <message>
        <source>Study the file</source>
        <translation>分析文件</translation>
    </message>
    <message>
        <source>best first</source>
        <translation>最好的在前</translation>
    </message>
    <message>
        <source>worst first</source>
        <translation>最差的在前</translation>
    </message>
    <message>
        <source>most answers</source>
        <translation>回答最多的在前</translation>
    </message>
    <message>
        <source>by name</source>
        <translation>按名称</translation>
    </message>
    <message>
        <source>best at %1</source>
        <translation>最擅长 %1 的在前</translation>
    </message>
    <message>
        <source>Aggregation methods</source>
        <translation>聚合方法</translation>
    </message>
    <message>
        <source>Pay per answer</source>
        <translation>每个回答的报酬</translation>
    </message>
</context>
<context>
    <name>loom::LawsModel</name>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Formula or law</source>
        <translation>公式或定律</translation>
    </message>
    <message>
        <source>Not modelled</source>
        <translation>未计入的因素</translation>
    </message>
</context>
<context>
    <name>loom::LawsPanel</name>
    <message>
        <source>For the stated work on the scenario&apos;s cluster.</source>
        <translation>针对场景中的集群和给定的计算量。</translation>
    </message>
    <message>
        <source>Formulas</source>
        <translation>公式</translation>
    </message>
</context>
<context>
    <name>loom::LessonColumn</name>
    <message>
        <source>Read on ↓</source>
        <translation>往下读 ↓</translation>
    </message>
    <message>
        <source>▶ Play</source>
        <translation>▶ 播放</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>演示给我看</translation>
    </message>
    <message>
        <source>A hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>‹ Back</source>
        <translation>‹ 上一步</translation>
    </message>
    <message>
        <source>Text of the lesson</source>
        <translation>课文</translation>
    </message>
    <message>
        <source>Lesson %1 · %2</source>
        <translation>第 %1 课 · %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>▶ Show what happens</source>
        <translation>▶ 揭晓</translation>
    </message>
    <message>
        <source>Guess first</source>
        <translation>先猜一猜</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>结束本课</translation>
    </message>
    <message>
        <source>Next ›</source>
        <translation>下一步 ›</translation>
    </message>
    <message>
        <source>Save my answers…</source>
        <translation>保存我的答案…</translation>
    </message>
</context>
<context>
    <name>loom::LessonCommands</name>
    <message>
        <source>Open lesson</source>
        <translation>打开课程</translation>
    </message>
    <message>
        <source>Lessons (*.md)</source>
        <translation>课程 (*.md)</translation>
    </message>
    <message>
        <source>&amp;All lessons</source>
        <translation>全部课程(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Back to the lesson</source>
        <translation>回到本课(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>按键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Save my answers…</source>
        <translation>保存我的答案(&amp;S)…</translation>
    </message>
    <message>
        <source>Start a&amp;gain…</source>
        <translation>重新开始(&amp;G)…</translation>
    </message>
    <message>
        <source>Open a &amp;copy of the run</source>
        <translation>打开这次运行的副本(&amp;C)</translation>
    </message>
    <message>
        <source>Page with solutions</source>
        <translation>带答案的页面</translation>
    </message>
    <message>
        <source>The page shows the answers to questions that you have not guessed yet. Write it anyway?</source>
        <translation>页面里有你还没猜过的题目的答案。仍要生成吗？</translation>
    </message>
    <message>
        <source>Page to &amp;print: questions only…</source>
        <translation>打印用页面：只有题目(&amp;P)…</translation>
    </message>
    <message>
        <source>Page to print: with s&amp;olutions…</source>
        <translation>打印用页面：附答案(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Export for a browser…</source>
        <translation>导出为网页(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Leave the lesson</source>
        <translation>退出本课(&amp;L)</translation>
    </message>
    <message>
        <source>Lesson: %1</source>
        <translation>课程：%1</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Your guesses in this lesson will be forgotten. Start again?</source>
        <translation>你在这一课猜过的答案都会清除。要重新开始吗？</translation>
    </message>
    <message>
        <source>Guess first: a copy would show the answer.</source>
        <translation>先猜一猜：打开副本就看到答案了。</translation>
    </message>
    <message>
        <source>Save my answers</source>
        <translation>保存我的答案</translation>
    </message>
    <message>
        <source>Your name, for your teacher. Nothing is sent anywhere.</source>
        <translation>填上你的名字，方便老师辨认。程序不会发送任何内容。</translation>
    </message>
    <message>
        <source>Save as</source>
        <translation>另存为</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>已保存为 %1。</translation>
    </message>
    <message>
        <source>This is a copy. Choose Lesson › Back to the lesson to continue.</source>
        <translation>这是副本。选择“课程 › 回到本课”可以接着学。</translation>
    </message>
</context>
<context>
    <name>loom::LessonDialog</name>
    <message>
        <source>Write your own scheduler</source>
        <translation>编写自己的调度器</translation>
    </message>
    <message>
        <source>A scheduler is a page of Lua: &lt;code&gt;plan()&lt;/code&gt; places all tasks before the run, &lt;code&gt;react(ready)&lt;/code&gt; places ready ones while it goes on. The example runs under &lt;code&gt;heft.lua&lt;/code&gt;, which is HEFT in twenty lines.</source>
        <translation>调度器就是一页 Lua：&lt;code&gt;plan()&lt;/code&gt; 在运行前分配所有任务，&lt;code&gt;react(ready)&lt;/code&gt; 在运行中分配就绪的任务。示例使用 &lt;code&gt;heft.lua&lt;/code&gt;，它用二十行写出 HEFT。</translation>
    </message>
    <message>
        <source>Open the &amp;example</source>
        <translation>打开示例(&amp;E)</translation>
    </message>
    <message>
        <source>Start from a copy and change it: another priority, such as the number of children, or the node that &lt;i&gt;starts&lt;/i&gt; a task first. Ctrl+S in the editor saves it and runs the scenario under it.</source>
        <translation>从副本开始修改：换一个优先级（例如后继的个数），或选择最早&lt;i&gt;开始&lt;/i&gt;任务的节点。在编辑器中按 Ctrl+S 保存并用它运行场景。</translation>
    </message>
    <message>
        <source>A &amp;copy of heft.lua</source>
        <translation>heft.lua 的副本(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Side by side with heft</source>
        <translation>与 heft 并排(&amp;S)</translation>
    </message>
    <message>
        <source>What a script may call</source>
        <translation>脚本可以调用什么</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>what the workload says of a task</source>
        <translation>工作负载对任务的描述</translation>
    </message>
    <message>
        <source>where, with whom and how it runs</source>
        <translation>它在哪里、与谁一起、如何运行</translation>
    </message>
    <message>
        <source>lists</source>
        <translation>列表</translation>
    </message>
    <message>
        <source>all tasks, largest key first, parents before children</source>
        <translation>所有任务，键最大者在前，前驱先于后继</translation>
    </message>
    <message>
        <source>the nodes as they are now</source>
        <translation>节点当前的状态</translation>
    </message>
    <message>
        <source>cores it may still take beside other workloads</source>
        <translation>与其他工作负载并存时还能占用的核心数</translation>
    </message>
    <message>
        <source>seconds; math.huge where it is impossible</source>
        <translation>秒；不可能时为 math.huge</translation>
    </message>
    <message>
        <source>bytes; whether it is there; bytes and seconds to fetch</source>
        <translation>字节；是否在那里；获取所需的字节与秒</translation>
    </message>
    <message>
        <source>in plan(): start and finish, data ready, placing</source>
        <translation>在 plan() 中：开始与完成、数据就绪、分配任务</translation>
    </message>
    <message>
        <source>in react()</source>
        <translation>在 react() 中</translation>
    </message>
    <message>
        <source>in react(): the size of a parallel job, and the node of each part</source>
        <translation>在 react() 中：并行作业的规模，以及每个部分所在的节点</translation>
    </message>
    <message>
        <source>optional: whether to plan the waiting tasks again</source>
        <translation>可选：是否为等待中的任务重新制定调度方案</translation>
    </message>
    <message>
        <source>the nodes where it can be placed, and when it would start and end there</source>
        <translation>可以把任务分配到哪些节点，以及在那里何时开始、何时结束</translation>
    </message>
    <message>
        <source>Tasks, nodes and data are the numbers 1 to n. There are the libraries base, math, string and table; random numbers come from the scenario&apos;s seed. Limits: 256 MB, 4 G instructions a plan, 200 M a reaction.</source>
        <translation>任务、节点与数据是 1 到 n 的数。可用的库有 base、math、string 与 table；随机数来自场景的种子。限制：256 MB，每次 plan() 40 亿条指令，每次 react() 2 亿条。</translation>
    </message>
    <message>
        <source>&lt;code&gt;heft.lua&lt;/code&gt; makes the same plan as the built-in &lt;code&gt;heft&lt;/code&gt;. Where does yours differ, and what did each compare there? N goes to the next such decision.</source>
        <translation>&lt;code&gt;heft.lua&lt;/code&gt; 给出的调度方案与内置的 &lt;code&gt;heft&lt;/code&gt; 完全相同。你的脚本在哪里与它分歧，两者在那里各比较了什么？按 N 从一处分歧到下一处。</translation>
    </message>
    <message>
        <source>Try an error or an infinite loop: the run stops, the editor marks the line and says why, and the window keeps working.</source>
        <translation>试试写一个错误或死循环：运行会停止，编辑器会标出所在行并说明原因，窗口仍可正常使用。</translation>
    </message>
    <message>
        <source>as keys: each task&apos;s longest path to the end, in seconds</source>
        <translation>可作键：每个任务到终点的最长路径，秒</translation>
    </message>
    <message>
        <source>optional: tasks were added; the node for a speculative attempt</source>
        <translation>可选：有任务加入；为推测执行选择节点</translation>
    </message>
    <message>
        <source>append only; keys to show; the reason that the inspector shows</source>
        <translation>只追加；要显示的键；检查器中显示的理由</translation>
    </message>
    <message>
        <source>what the user says of a job</source>
        <translation>用户给出的作业信息</translation>
    </message>
    <message>
        <source>in react(): what runs where, and for how long</source>
        <translation>在 react() 中：哪个任务在哪里运行，运行了多久</translation>
    </message>
    <message>
        <source>prices, power and leases</source>
        <translation>价格、功率和租期</translation>
    </message>
    <message>
        <source>in plan(): a fixed start; the makespan and cost of a plan</source>
        <translation>在 plan() 中：固定的开始时刻；调度方案的完工时间和费用</translation>
    </message>
    <message>
        <source>optional: what it knows and does, and its parameters</source>
        <translation>可选：它知道什么、能做什么，以及它的参数</translation>
    </message>
</context>
<context>
    <name>loom::LessonPage</name>
    <message>
        <source>Open lesson…</source>
        <translation>打开课程…</translation>
    </message>
    <message>
        <source>All lessons</source>
        <translation>全部课程</translation>
    </message>
    <message>
        <source>Go back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>A hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>How sure?</source>
        <translation>有多大把握？</translation>
    </message>
    <message>
        <source>Count hands</source>
        <translation>统计举手</translation>
    </message>
    <message>
        <source>Take back a hand or a change</source>
        <translation>撤回一次举手或改动</translation>
    </message>
    <message>
        <source>Redo the change</source>
        <translation>重做改动</translation>
    </message>
    <message>
        <source>Play or pause</source>
        <translation>播放或暂停</translation>
    </message>
    <message>
        <source>To the start</source>
        <translation>回到开头</translation>
    </message>
    <message>
        <source>To the end</source>
        <translation>跳到结尾</translation>
    </message>
    <message>
        <source>Event back</source>
        <translation>上一个事件</translation>
    </message>
    <message>
        <source>Event forward</source>
        <translation>下一个事件</translation>
    </message>
    <message>
        <source>To a time</source>
        <translation>跳到某一时刻</translation>
    </message>
    <message>
        <source>No lesson is open.</source>
        <translation>还没有打开课程。</translation>
    </message>
    <message>
        <source>Opening the lesson…</source>
        <translation>正在打开课程…</translation>
    </message>
    <message>
        <source>Enter shows the answer</source>
        <translation>Enter 揭晓</translation>
    </message>
    <message>
        <source>Space shows the answer</source>
        <translation>空格键揭晓</translation>
    </message>
    <message>
        <source>Space plays or pauses</source>
        <translation>空格键播放或暂停</translation>
    </message>
    <message>
        <source>F11 fills the screen</source>
        <translation>F11 全屏</translation>
    </message>
    <message>
        <source>Esc leaves the lesson</source>
        <translation>Esc 退出本课</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Show the answer, play or continue</source>
        <translation>揭晓、播放或继续</translation>
    </message>
    <message>
        <source>This lesson cannot be played. It opens as soon as its file is corrected.</source>
        <translation>这一课无法播放。文件改好后会自动打开。</translation>
    </message>
    <message>
        <source>Space continues</source>
        <translation>空格键继续</translation>
    </message>
</context>
<context>
    <name>loom::LessonPlayer</name>
    <message>
        <source>The run cannot be changed at this point of the lesson.</source>
        <translation>课程的这一步不能改动运行。</translation>
    </message>
    <message>
        <source>%1 has no step %2; its last is %3.</source>
        <translation>%1 没有第 %2 步，最后一步是第 %3 步。</translation>
    </message>
    <message>
        <source>your changes</source>
        <translation>你的改动</translation>
    </message>
    <message>
        <source>the solution</source>
        <translation>解法</translation>
    </message>
</context>
<context>
    <name>loom::LessonProgress</name>
    <message>
        <source>Your progress cannot be saved: %1</source>
        <translation>无法保存你的进度：%1</translation>
    </message>
</context>
<context>
    <name>loom::LiveScript</name>
    <message>
        <source>%1 as typed</source>
        <translation>%1（编辑中）</translation>
    </message>
    <message>
        <source>Further lines are left out.</source>
        <translation>其余各行已省略。</translation>
    </message>
</context>
<context>
    <name>loom::LoadChart</name>
    <message>
        <source>Latency against load</source>
        <translation>延迟与负载</translation>
    </message>
    <message>
        <source>These requests have no rate that could be varied.</source>
        <translation>这些请求没有可以改变的速率。</translation>
    </message>
    <message>
        <source>Time to first token</source>
        <translation>首词元延迟</translation>
    </message>
    <message>
        <source>Time per output token</source>
        <translation>每输出词元耗时</translation>
    </message>
    <message>
        <source>End-to-end latency</source>
        <translation>端到端延迟</translation>
    </message>
    <message>
        <source>requests per second</source>
        <translation>每秒请求数</translation>
    </message>
    <message>
        <source>knee</source>
        <translation>拐点</translation>
    </message>
    <message>
        <source>your load</source>
        <translation>当前负载</translation>
    </message>
    <message>
        <source>99th percentile</source>
        <translation>第 99 百分位数</translation>
    </message>
    <message>
        <source>median</source>
        <translation>中位数</translation>
    </message>
    <message>
        <source>goal</source>
        <translation>目标</translation>
    </message>
</context>
<context>
    <name>loom::LogPanel</name>
    <message>
        <source>Filter: task, node or event</source>
        <translation>筛选：任务、节点或事件</translation>
    </message>
    <message>
        <source>Filter of the event log</source>
        <translation>事件日志筛选</translation>
    </message>
    <message>
        <source>Event log</source>
        <translation>事件日志</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>共 %2 项，显示 %1 项</translation>
    </message>
    <message>
        <source>%1 …</source>
        <translation>%1…</translation>
    </message>
</context>
<context>
    <name>loom::MainWindow</name>
    <message>
        <source>Clusterloom has run out of memory and must close.</source>
        <translation>Clusterloom 内存不足，必须关闭。</translation>
    </message>
    <message>
        <source>Clusterloom must close after an error: %1.</source>
        <translation>Clusterloom 出错，必须关闭：%1。</translation>
    </message>
    <message>
        <source>The next start offers your unsaved work. Its scenario files are in %1.</source>
        <translation>下次启动时可以恢复未保存的工作。其场景文件位于 %1。</translation>
    </message>
</context>
<context>
    <name>loom::MemoryWatch</name>
    <message>
        <source>There is not enough memory for this. Your work is kept. Try a smaller scenario, or close other programs.</source>
        <translation>内存不足，无法完成此操作。你的工作仍然保留。请换一个较小的场景，或关闭其他程序。</translation>
    </message>
</context>
<context>
    <name>loom::MessageBar</name>
    <message>
        <source>Close the message</source>
        <translation>关闭提示</translation>
    </message>
</context>
<context>
    <name>loom::NetworkSection</name>
    <message>
        <source>Transfers under way</source>
        <translation>进行中的传输</translation>
    </message>
    <message>
        <source>link</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>Bandwidth</source>
        <translation>带宽</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>负载</translation>
    </message>
    <message>
        <source>not modelled in a real run</source>
        <translation>实际运行不含网络模型</translation>
    </message>
    <message>
        <source>Bandwidth now</source>
        <translation>当前带宽</translation>
    </message>
    <message>
        <source>down</source>
        <translation>已中断</translation>
    </message>
    <message>
        <source>Load now</source>
        <translation>当前负载</translation>
    </message>
    <message>
        <source>Flows now</source>
        <translation>当前的流</translation>
    </message>
    <message>
        <source>Bottleneck of</source>
        <translation>受其限制的流</translation>
    </message>
    <message numerus="yes">
        <source>%n flow(s)</source>
        <translation>
            <numerusform>%n 个流</numerusform>
        </translation>
    </message>
    <message>
        <source>Mean over the run</source>
        <translation>全程平均</translation>
    </message>
    <message>
        <source>Peak</source>
        <translation>峰值</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Rate now</source>
        <translation>当前速率</translation>
    </message>
    <message>
        <source>Bottleneck</source>
        <translation>瓶颈</translation>
    </message>
    <message>
        <source>not under way</source>
        <translation>不在传输</translation>
    </message>
    <message>
        <source>Under way</source>
        <translation>传输时段</translation>
    </message>
    <message>
        <source>Start-up</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Mean rate</source>
        <translation>平均速率</translation>
    </message>
    <message>
        <source>Rate over time</source>
        <translation>速率随时间变化</translation>
    </message>
    <message>
        <source>Load over time</source>
        <translation>负载随时间变化</translation>
    </message>
    <message>
        <source>sampled: %1 changes</source>
        <translation>抽样：共 %1 次变化</translation>
    </message>
    <message>
        <source>computing …</source>
        <translation>正在计算…</translation>
    </message>
    <message numerus="yes">
        <source>%n transfer(s) here now</source>
        <translation>
            <numerusform>此处当前有 %n 个传输</numerusform>
        </translation>
    </message>
    <message>
        <source>the fastest %1 shown</source>
        <translation>显示最快的 %1 个</translation>
    </message>
    <message numerus="yes">
        <source>and the return traffic of %n</source>
        <translation>
            <numerusform>另有 %n 个流的返程</numerusform>
        </translation>
    </message>
    <message>
        <source>none yet: starting up</source>
        <translation>尚无：正在启动</translation>
    </message>
    <message>
        <source>Route</source>
        <translation>路径</translation>
    </message>
</context>
<context>
    <name>loom::NetworkView</name>
    <message>
        <source>Network</source>
        <translation>网络</translation>
    </message>
</context>
<context>
    <name>loom::NodeText</name>
    <message>
        <source>stores the workflow&apos;s inputs</source>
        <translation>存放工作流的输入</translation>
    </message>
    <message>
        <source>takes no tasks</source>
        <translation>不接任务</translation>
    </message>
    <message>
        <source>%L1 cores of %2</source>
        <translation>%L1 个核心，%2</translation>
    </message>
    <message>
        <source>%L1 running, %L2 waiting, %L3 done</source>
        <translation>%L1 个运行中，%L2 个等待，%L3 个已完成</translation>
    </message>
    <message>
        <source>takes no new work</source>
        <translation>不再接收新任务</translation>
    </message>
    <message>
        <source>received %1, sent %2</source>
        <translation>接收 %1，发送 %2</translation>
    </message>
    <message>
        <source>busy</source>
        <translation>忙碌</translation>
    </message>
    <message>
        <source>free</source>
        <translation>空闲</translation>
    </message>
    <message>
        <source>%1 cores busy, %L2 waiting, %L3 done</source>
        <translation>%1 个核心忙碌，%L2 个任务等待，%L3 个已完成</translation>
    </message>
    <message>
        <source>waiting for data</source>
        <translation>接收输入</translation>
    </message>
    <message>
        <source>%L1 of them busy</source>
        <translation>其中 %L1 个忙碌</translation>
    </message>
    <message>
        <source>no core busy</source>
        <translation>没有忙碌的核心</translation>
    </message>
    <message>
        <source>%L1 core of %2</source>
        <translation>%L1 个核心，%2</translation>
    </message>
</context>
<context>
    <name>loom::OffersDialog</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Cores</source>
        <translation>核数</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>内存</translation>
    </message>
    <message>
        <source>GPUs</source>
        <translation>GPU 数</translation>
    </message>
    <message>
        <source>Purchase price</source>
        <translation>购买价格</translation>
    </message>
    <message>
        <source>Lifetime (years)</source>
        <translation>使用年限</translation>
    </message>
    <message>
        <source>Per hour</source>
        <translation>每小时</translation>
    </message>
    <message>
        <source>Per month</source>
        <translation>每月</translation>
    </message>
    <message>
        <source>Per year</source>
        <translation>每年</translation>
    </message>
    <message>
        <source>Spot</source>
        <translation>竞价</translation>
    </message>
    <message>
        <source>Reclaimed every</source>
        <translation>回收间隔</translation>
    </message>
    <message>
        <source>Offers</source>
        <translation>报价</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>货币</translation>
    </message>
    <message>
        <source>Date of the offers</source>
        <translation>报价日期</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Open a spreadsheet…</source>
        <translation>打开电子表格…</translation>
    </message>
    <message>
        <source>Type or paste one row for each kind of node. With a purchase price, the amounts per hour, month and year are its running cost. Without one, they are its rent.</source>
        <translation>每种节点输入或粘贴一行。有购买价格时，每小时、每月和每年的金额是运行成本；没有时则是租金。</translation>
    </message>
    <message>
        <source>Row %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
</context>
<context>
    <name>loom::OpenFailure</name>
    <message>
        <source>%1 cannot be opened</source>
        <translation>无法打开 %1</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Place</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>没有任何改动。</translation>
    </message>
    <message>
        <source>Nothing was changed: %1 is still open.</source>
        <translation>没有任何改动：%1 仍然打开着。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Co&amp;py</source>
        <translation>复制(&amp;P)</translation>
    </message>
</context>
<context>
    <name>loom::OperationPage</name>
    <message>
        <source>Clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>Queues and users</source>
        <translation>队列与用户</translation>
    </message>
    <message>
        <source>Add a queue</source>
        <translation>添加队列</translation>
    </message>
    <message>
        <source>Add a user</source>
        <translation>添加用户</translation>
    </message>
    <message>
        <source>Only the schedulers of the family “batch queues” follow them, and only multifactor the shares. The user * stands for each one who is not listed.</source>
        <translation>只有“批处理队列”一类的调度器遵守这些规则，份额只对 multifactor 有效。用户 * 代表每个未列出的用户。</translation>
    </message>
    <message>
        <source>The bill</source>
        <translation>账单</translation>
    </message>
    <message>
        <source>Prices from a file</source>
        <translation>从文件读取价格</translation>
    </message>
    <message>
        <source>Power from a file</source>
        <translation>从文件读取功耗</translation>
    </message>
    <message>
        <source>Add a pool</source>
        <translation>添加节点池</translation>
    </message>
    <message>
        <source>Add spot nodes</source>
        <translation>添加竞价节点</translation>
    </message>
    <message>
        <source>For example 2026-03-02 22:00 or Fri 22:00. The timeline, timetables and carbon intensity use this clock.</source>
        <translation>例如 2026-03-02 22:00 或 Fri 22:00。时间线、时刻表和碳强度都以此时钟为准。</translation>
    </message>
    <message>
        <source>Autoscaling</source>
        <translation>自动伸缩</translation>
    </message>
    <message>
        <source>The cluster sets the maximum size. An autoscaler decides which of its nodes are up, and when.</source>
        <translation>集群决定规模上限，自动伸缩器决定哪些节点在何时开机。</translation>
    </message>
    <message>
        <source>The Bill panel in Watch shows what this run costs.</source>
        <translation>“观看”里的“账单”列出这次运行的费用。</translation>
    </message>
    <message>
        <source>The built-in values are examples. Put your own in a small JSON file.</source>
        <translation>自带的只是示例。你自己的数据写在一个小 JSON 文件里。</translation>
    </message>
    <message>
        <source>Limits from Slurm</source>
        <translation>从 Slurm 读取限额</translation>
    </message>
    <message>
        <source>Reads the output of &apos;sacctmgr -P show qos&apos; and &apos;sacctmgr -P show assoc tree&apos;, and slurm.conf</source>
        <translation>读取“sacctmgr -P show qos”和“sacctmgr -P show assoc tree”的输出以及 slurm.conf</translation>
    </message>
</context>
<context>
    <name>loom::OwnFiles</name>
    <message>
        <source>Open your own run: a workflow, a build, a test report, a job log</source>
        <translation>打开你自己的运行：工作流、构建、测试报告或作业日志</translation>
    </message>
    <message>
        <source>Recent</source>
        <translation>最近打开</translation>
    </message>
    <message>
        <source>Drop it here, or</source>
        <translation>拖放到这里，或者</translation>
    </message>
    <message>
        <source>Choose a file…</source>
        <translation>选择文件…</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>选择文件夹…</translation>
    </message>
    <message>
        <source>Workflow</source>
        <translation>工作流</translation>
    </message>
    <message>
        <source>Build</source>
        <comment>of software</comment>
        <translation>构建</translation>
    </message>
    <message>
        <source>Test report</source>
        <translation>测试报告</translation>
    </message>
    <message>
        <source>Job log</source>
        <translation>作业日志</translation>
    </message>
    <message>
        <source>Open your own</source>
        <translation>打开你的文件</translation>
    </message>
    <message>
        <source>Locate %1</source>
        <translation>查找 %1</translation>
    </message>
    <message>
        <source>%1 cannot be opened</source>
        <translation>无法打开 %1</translation>
    </message>
    <message>
        <source>%1 cannot be opened (at %2)</source>
        <translation>无法打开 %1（位置 %2）</translation>
    </message>
    <message>
        <source>Model and images</source>
        <translation>模型和图像</translation>
    </message>
    <message>
        <source>Draw your own scenario</source>
        <translation>绘制自己的场景</translation>
    </message>
</context>
<context>
    <name>loom::Page</name>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
</context>
<context>
    <name>loom::PageStack</name>
    <message>
        <source>It has nothing to show for this scenario.</source>
        <translation>它对这个场景没有可显示的内容。</translation>
    </message>
    <message>
        <source>It is on the page “%1”.</source>
        <translation>它在“%1”页面上。</translation>
    </message>
    <message>
        <source>It opens from the page “%1”.</source>
        <translation>它从“%1”页打开。</translation>
    </message>
</context>
<context>
    <name>loom::PaneGrid</name>
    <message>
        <source>mean wait %1</source>
        <translation>平均等待 %1</translation>
    </message>
    <message>
        <source>Timeline of %1</source>
        <translation>%1 的时间线</translation>
    </message>
    <message>
        <source>%1 right</source>
        <translation>正确率 %1</translation>
    </message>
    <message>
        <source>the critical path waits %1</source>
        <translation>关键路径等待 %1</translation>
    </message>
    <message>
        <source>the critical path waits %1 for cores and data, and failures and checkpoints add %2</source>
        <translation>关键路径等待核心和数据 %1，故障和检查点另占 %2</translation>
    </message>
</context>
<context>
    <name>loom::PaneOverlay</name>
    <message numerus="yes">
        <source>%n hand(s)</source>
        <translation>
            <numerusform>%n 人</numerusform>
        </translation>
    </message>
    <message>
        <source>answer %1</source>
        <translation>选项 %1</translation>
    </message>
    <message>
        <source>your guess: %1</source>
        <translation>你猜：%1</translation>
    </message>
    <message>
        <source>done at %1</source>
        <translation>%1 完成</translation>
    </message>
    <message>
        <source>stops at %1</source>
        <translation>%1 停止</translation>
    </message>
</context>
<context>
    <name>loom::Participant</name>
    <message>
        <source>your answer %1</source>
        <translation>你的第 %1 个回答</translation>
    </message>
    <message>
        <source>your answer %1 taken back</source>
        <translation>收回你的第 %1 个回答</translation>
    </message>
    <message>
        <source>again from your answer %1</source>
        <translation>从你的第 %1 个回答重来</translation>
    </message>
    <message>
        <source>your answer %1 changed</source>
        <translation>修改你的第 %1 个回答</translation>
    </message>
    <message>
        <source>you join the crowd</source>
        <translation>你加入标注</translation>
    </message>
</context>
<context>
    <name>loom::ParticipantButton</name>
    <message>
        <source>Answer items yourself, as one of the people</source>
        <translation>作为一名标注员，亲自回答题目</translation>
    </message>
    <message>
        <source>Join the crowd</source>
        <translation>加入标注</translation>
    </message>
</context>
<context>
    <name>loom::ParticipantPanel</name>
    <message>
        <source>Open a crowd that reads digits</source>
        <translation>打开识别数字的众包</translation>
    </message>
    <message>
        <source>Be one of the workers</source>
        <translation>当一回标注员</translation>
    </message>
    <message>
        <source>Digits appear and you answer with the keys 0 to 9. The run goes on with your answers and your times, and the scenario keeps them.</source>
        <translation>数字逐个出现，你用 0 到 9 键作答。运行按你的回答和用时继续，场景会把它们保存下来。</translation>
    </message>
    <message>
        <source>Leave (Esc)</source>
        <translation>离开（Esc）</translation>
    </message>
    <message>
        <source>Hand back (H)</source>
        <translation>退回（H）</translation>
    </message>
    <message>
        <source>Undo (Backspace)</source>
        <translation>撤销（退格键）</translation>
    </message>
    <message>
        <source>Your answers</source>
        <translation>你的回答</translation>
    </message>
    <message>
        <source>Change it to</source>
        <translation>改答为</translation>
    </message>
    <message>
        <source>Forks the run with another answer to this digit. The earlier run is kept.</source>
        <translation>换一个回答，分出新的运行。原来的运行会保留。</translation>
    </message>
    <message>
        <source>Answer with the keys 0 to 9.</source>
        <translation>用 0 到 9 键作答。</translation>
    </message>
    <message>
        <source>What the model and the others said follows each answer.</source>
        <translation>每次作答后，会显示模型和其他人的回答。</translation>
    </message>
    <message>
        <source>Your key was ignored because no digit was shown yet.</source>
        <translation>按键未被采用：当时还没有显示数字。</translation>
    </message>
    <message>
        <source>Join the crowd</source>
        <translation>加入标注</translation>
    </message>
    <message>
        <source>The image to label</source>
        <translation>要标注的图片</translation>
    </message>
    <message>
        <source>Continue from here</source>
        <translation>从这里重来</translation>
    </message>
    <message>
        <source>Forks the run: this digit is shown again and your later answers are removed. The earlier run is kept.</source>
        <translation>从这里分出新的运行：这个数字再次出现，之后的回答作废。原来的运行会保留。</translation>
    </message>
</context>
<context>
    <name>loom::PeopleList</name>
    <message>
        <source>Best first</source>
        <translation>水平高的在前</translation>
    </message>
    <message>
        <source>People</source>
        <translation>标注员</translation>
    </message>
    <message>
        <source>%1 at work</source>
        <translation>%1 人正在作答</translation>
    </message>
    <message>
        <source>%1 banned</source>
        <translation>%1 人被封禁</translation>
    </message>
    <message>
        <source>true skill</source>
        <translation>真实水平</translation>
    </message>
    <message>
        <source>estimated at the end</source>
        <translation>结束时的估计</translation>
    </message>
    <message numerus="yes">
        <source>%Ln answer(s)</source>
        <translation>
            <numerusform>%Ln 个回答</numerusform>
        </translation>
    </message>
    <message>
        <source>Person</source>
        <translation>标注员</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类别</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>回答数</translation>
    </message>
    <message>
        <source>Wrong answers</source>
        <translation>错误的回答数</translation>
    </message>
    <message>
        <source>Paid</source>
        <translation>报酬</translation>
    </message>
    <message>
        <source>True skill</source>
        <translation>真实水平</translation>
    </message>
    <message>
        <source>Estimated skill</source>
        <translation>估计水平</translation>
    </message>
    <message>
        <source>agrees with the majority</source>
        <translation>与多数的一致率</translation>
    </message>
    <message>
        <source>A row for each person, with the current item, true skill and estimated skill</source>
        <translation>每人一行，显示当前题目、真实水平和估计水平</translation>
    </message>
    <message>
        <source>%1 of %2 present</source>
        <translation>%2 人中 %1 人在场</translation>
    </message>
    <message>
        <source>Current item</source>
        <translation>当前题目</translation>
    </message>
</context>
<context>
    <name>loom::PlanForm</name>
    <message>
        <source>What you know</source>
        <translation>已知条件</translation>
    </message>
    <message>
        <source>Vary</source>
        <translation>变量</translation>
    </message>
    <message>
        <source>What to try</source>
        <translation>要尝试的配置</translation>
    </message>
    <message>
        <source>And also</source>
        <translation>第二变量</translation>
    </message>
    <message>
        <source>What is assumed</source>
        <translation>假设条件</translation>
    </message>
    <message>
        <source>Runs within goals</source>
        <translation>达到目标的运行</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点数</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>A node fails every</source>
        <translation>平均无故障时间</translation>
    </message>
    <message>
        <source>never</source>
        <translation>永不</translation>
    </message>
    <message>
        <source>Nights, at most</source>
        <translation>最多仿真几晚</translation>
    </message>
    <message>
        <source>Runs, at most</source>
        <translation>最多运行次数</translation>
    </message>
    <message>
        <source>Starts</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>such as %1</source>
        <translation>如 %1</translation>
    </message>
    <message>
        <source>Write a time of day, such as 22:00.</source>
        <translation>请写一个时刻，如 22:00。</translation>
    </message>
    <message>
        <source>Other goals</source>
        <translation>其他目标</translation>
    </message>
    <message>
        <source>Choose the</source>
        <translation>选择</translation>
    </message>
    <message>
        <source>smallest</source>
        <translation>最小的</translation>
    </message>
    <message>
        <source>cheapest</source>
        <translation>最便宜的</translation>
    </message>
    <message>
        <source>fastest</source>
        <translation>最快</translation>
    </message>
    <message>
        <source>shortest waits</source>
        <translation>等待最短的</translation>
    </message>
    <message>
        <source>least %1</source>
        <translation>%1 最小的</translation>
    </message>
    <message>
        <source>Cores of a node</source>
        <translation>每个节点的核数</translation>
    </message>
    <message>
        <source>At least as many as the widest task needs</source>
        <translation>不能少于单个任务所需的最多核数</translation>
    </message>
    <message>
        <source>Its memory</source>
        <translation>每个节点的内存</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>A node-hour costs</source>
        <translation>每节点每小时费用</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>货币</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>the scenario&apos;s</source>
        <translation>沿用场景设置</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Numbers of the scenario</source>
        <translation>场景中的数值</translation>
    </message>
    <message>
        <source>from</source>
        <translation>下限</translation>
    </message>
    <message>
        <source>to</source>
        <translation>上限</translation>
    </message>
    <message>
        <source>Repair time</source>
        <translation>修复时间</translation>
    </message>
    <message>
        <source>Metrics with limits, separated by semicolons: %1</source>
        <translation>任意指标及其限值，用分号隔开：%1</translation>
    </message>
    <message>
        <source>Nights on time</source>
        <translation>按时完成的比例</translation>
    </message>
    <message>
        <source>Schedulers, separated by commas</source>
        <translation>调度器，用逗号分隔</translation>
    </message>
    <message>
        <source>fewest nodes</source>
        <translation>节点最少的</translation>
    </message>
    <message>
        <source>Deadline</source>
        <translation>截止时间</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>loom::PlanPage</name>
    <message>
        <source>Plan</source>
        <translation>规划</translation>
    </message>
    <message>
        <source>What would change the answer most?</source>
        <translation>哪些假设最影响答案？</translation>
    </message>
    <message>
        <source>What if nodes fail more or less often?</source>
        <translation>如果节点故障更多或更少呢？</translation>
    </message>
    <message>
        <source>What if the links are faster or slower?</source>
        <translation>如果链路更快或更慢呢？</translation>
    </message>
    <message>
        <source>Keep this answer</source>
        <translation>保留这个答案</translation>
    </message>
    <message>
        <source>Let nodes fail</source>
        <translation>加入节点故障</translation>
    </message>
    <message>
        <source>Open a workflow…</source>
        <translation>打开工作流…</translation>
    </message>
    <message>
        <source>Double-click a row to plan with it</source>
        <translation>双击某一行，按它重新规划</translation>
    </message>
    <message>
        <source>Fit to the log</source>
        <translation>按日志拟合</translation>
    </message>
    <message>
        <source>Fits speed, overheads and policy to the first half of the log, and judges them on the rest</source>
        <translation>用日志的前一半拟合速度、开销和策略，再用其余部分检验</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>拟合</translation>
    </message>
    <message>
        <source>Simulating…</source>
        <translation>正在仿真…</translation>
    </message>
    <message>
        <source>%1, a bad %2</source>
        <translation>%1，糟糕的一%2</translation>
    </message>
    <message>
        <source>Open a workflow first.</source>
        <translation>请先打开一个工作流。</translation>
    </message>
    <message>
        <source>A plan says how many nodes finish a job in time. A spreadsheet with the columns task, duration and depends on will do: open it, or paste its cells.</source>
        <translation>规划告诉你按时完成作业需要多少节点。有“任务”“耗时”“前置任务”三列的电子表格就够了：打开它，或粘贴单元格。</translation>
    </message>
    <message>
        <source>The scenario cannot run.</source>
        <translation>这个场景无法运行。</translation>
    </message>
    <message>
        <source>Use faster links</source>
        <translation>改用更快的链路</translation>
    </message>
    <message>
        <source>Try more nodes</source>
        <translation>试试更多节点</translation>
    </message>
    <message>
        <source>Try fewer nodes</source>
        <translation>试试更少节点</translation>
    </message>
    <message>
        <source>Watch a typical %1</source>
        <translation>观看平常的一%1</translation>
    </message>
    <message>
        <source>%1, a typical %2</source>
        <translation>%1，平常的一%2</translation>
    </message>
    <message>
        <source>If it is worse</source>
        <translation>如果更差</translation>
    </message>
    <message>
        <source>If it is better</source>
        <translation>如果更好</translation>
    </message>
    <message>
        <source>A bad %1</source>
        <translation>较差的一%1</translation>
    </message>
    <message>
        <source>Offers…</source>
        <translation>报价…</translation>
    </message>
    <message>
        <source>%1, if it is worse (%2)</source>
        <translation>%1 变差时（%2）</translation>
    </message>
    <message>
        <source>⚠ The kept answer differs from the present one: %1 (%2)</source>
        <translation>⚠ 保留的答案与当前答案不同：%1（%2）</translation>
    </message>
    <message>
        <source>Kept in the scenario: %1 (%2)</source>
        <translation>场景中保留的答案：%1（%2）</translation>
    </message>
    <message>
        <source>seeds %1, %2</source>
        <translation>种子 %1，%2</translation>
    </message>
</context>
<context>
    <name>loom::PlanReport</name>
    <message>
        <source>Evidence and assumptions</source>
        <translation>依据和假设</translation>
    </message>
    <message>
        <source>Cost by year</source>
        <translation>各年成本</translation>
    </message>
    <message>
        <source>What could change this decision</source>
        <translation>哪些因素可能改变这个决定</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>第 %1 页，共 %2 页</translation>
    </message>
</context>
<context>
    <name>loom::PlanSentence</name>
    <message>
        <source>Metric</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>Limit</source>
        <translation>上限</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>负载</translation>
    </message>
    <message>
        <source>A node-hour costs</source>
        <translation>每节点每小时费用</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Write a price, such as 0.48 EUR.</source>
        <translation>请填写价格，例如 0.48 EUR。</translation>
    </message>
    <message>
        <source>finish by {deadline}</source>
        <translation>在 {deadline} 之前完成</translation>
    </message>
    <message>
        <source>finish within {deadline}</source>
        <translation>在 {deadline} 之内完成</translation>
    </message>
    <message>
        <source>meet the goals</source>
        <translation>达到目标</translation>
    </message>
    <message>
        <source>keep the {metric} below {limit}</source>
        <translation>使 {metric} 低于 {limit}</translation>
    </message>
    <message>
        <source>keep the {metric} above {limit}</source>
        <translation>使 {metric} 高于 {limit}</translation>
    </message>
    <message>
        <source>How many {axis} %1%2%3?</source>
        <translation>%3 %2 需要多少 {axis} 才能 %1？</translation>
    </message>
    <message>
        <source>Which {axis} can %1%2%3?</source>
        <translation>%3 %2 怎样的 {axis} 才能 %1？</translation>
    </message>
    <message>
        <source> at {load} of today&apos;s load</source>
        <translation>负载为目前的 {load} 时，</translation>
    </message>
    <message>
        <source> if a node-hour costs {price}{currency}</source>
        <translation>每节点每小时 {price}{currency}，</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 并 %2</translation>
    </message>
    <message>
        <source>Today&apos;s nodes</source>
        <translation>现有节点</translation>
    </message>
    <message>
        <source>Growth</source>
        <translation>增长率</translation>
    </message>
    <message>
        <source>Horizon</source>
        <translation>规划期</translation>
    </message>
    <message>
        <source>some time</source>
        <translation>一段时间</translation>
    </message>
    <message>
        <source>Budget</source>
        <translation>预算</translation>
    </message>
    <message>
        <source>any amount</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Other replicas or requests</source>
        <translation>其他副本数或资源请求</translation>
    </message>
    <message>
        <source>as they are</source>
        <translation>保持原样</translation>
    </message>
    <message>
        <source>beside today&apos;s nodes</source>
        <translation>保留现有节点</translation>
    </message>
    <message>
        <source>in place of today&apos;s nodes</source>
        <translation>替换现有节点</translation>
    </message>
    <message>
        <source>, growing {growth}</source>
        <translation>，负载增长 {growth}</translation>
    </message>
    <message>
        <source> as the load grows {growth} for {horizon} with a budget of {budget}</source>
        <translation>，负载增长 {growth}，规划期 {horizon}，预算 {budget}</translation>
    </message>
    <message>
        <source>Which nodes %1%2%3?</source>
        <translation>哪些节点能%1%2%3？</translation>
    </message>
    <message>
        <source>What holds these pods {pods}%1%2?</source>
        <translation>哪些节点能容纳这些 Pod {pods}%1%2？</translation>
    </message>
    <message>
        <source>, if a node-hour costs {podPrice}</source>
        <translation>，每节点小时 {podPrice}</translation>
    </message>
</context>
<context>
    <name>loom::Planner</name>
    <message>
        <source>the plan&apos;s question</source>
        <translation>规划的条件</translation>
    </message>
    <message>
        <source>keep the answer</source>
        <translation>保留答案</translation>
    </message>
    <message>
        <source>fit to the log</source>
        <translation>按日志拟合</translation>
    </message>
    <message>
        <source>the offers</source>
        <translation>报价</translation>
    </message>
</context>
<context>
    <name>loom::PlannerPage</name>
    <message>
        <source>Where the time goes</source>
        <translation>时间花在哪里</translation>
    </message>
    <message>
        <source>Export a report</source>
        <translation>导出报告</translation>
    </message>
    <message>
        <source>Assumptions</source>
        <translation>假设</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>依据</translation>
    </message>
    <message>
        <source>Other questions</source>
        <translation>其他问题</translation>
    </message>
    <message>
        <source>Watch this run</source>
        <translation>观看这次运行</translation>
    </message>
    <message>
        <source>Offers</source>
        <translation>报价</translation>
    </message>
</context>
<context>
    <name>loom::PlayControls</name>
    <message>
        <source>To the start (Home)</source>
        <translation>回到开头（Home）</translation>
    </message>
    <message>
        <source>To the end (End)</source>
        <translation>跳到结尾（End）</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>The run lasts from %1 to %2.</source>
        <translation>这次运行从 %1 开始，到 %2 结束。</translation>
    </message>
    <message>
        <source>Type a time of day such as 6:00, or a time since the beginning such as 90 min (G)</source>
        <translation>输入时刻（如 6:00）或开始后经过的时间（如 90 min）（G）</translation>
    </message>
    <message>
        <source>Type a time, for instance 12.5 s or 300 ms (G)</source>
        <translation>输入时刻，例如 12.5 s 或 300 ms（G）</translation>
    </message>
    <message>
        <source>Playback speed</source>
        <translation>播放速度</translation>
    </message>
    <message>
        <source>of %1</source>
        <translation>共 %1</translation>
    </message>
    <message>
        <source>Pause (Space)</source>
        <translation>暂停（空格）</translation>
    </message>
    <message>
        <source>Play (Space)</source>
        <translation>播放（空格）</translation>
    </message>
    <message>
        <source>Previous event (Left)</source>
        <translation>上一个事件（←）</translation>
    </message>
    <message>
        <source>Next event (Right)</source>
        <translation>下一个事件（→）</translation>
    </message>
    <message>
        <source>%1 in total</source>
        <translation>共 %1</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Playback is as fast as possible.</source>
        <translation>以最快速度播放。</translation>
    </message>
    <message>
        <source>One second of playback shows %1 of the run.</source>
        <translation>播放一秒相当于运行中的 %1。</translation>
    </message>
</context>
<context>
    <name>loom::Preferences</name>
    <message>
        <source>&amp;Dark theme</source>
        <translation>深色主题(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>语言(&amp;L)</translation>
    </message>
    <message>
        <source>F&amp;ull screen</source>
        <translation>全屏(&amp;U)</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>The translation for %1 is not installed.</source>
        <translation>缺少 %1 的翻译。</translation>
    </message>
    <message>
        <source>Reduce &amp;motion</source>
        <translation>减少动画(&amp;M)</translation>
    </message>
    <message>
        <source>Interface si&amp;ze</source>
        <translation>界面大小(&amp;Z)</translation>
    </message>
    <message>
        <source>&amp;Adaptive playback speed</source>
        <translation>自适应播放速度(&amp;A)</translation>
    </message>
</context>
<context>
    <name>loom::ProcessCluster</name>
    <message>
        <source>Cluster with roles</source>
        <translation>集群与角色</translation>
    </message>
    <message>
        <source>The role of each process at the cursor, and any network partition</source>
        <translation>光标时刻每个进程的角色，以及网络在哪些进程之间分区</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Process</source>
        <translation>进程</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Cut off from</source>
        <translation>无法连通的节点</translation>
    </message>
    <message>
        <source>Cut the line to %1</source>
        <translation>切断与 %1 的连接</translation>
    </message>
</context>
<context>
    <name>loom::ProgramCode</name>
    <message>
        <source>changes in %1</source>
        <translation>%1 中的修改</translation>
    </message>
</context>
<context>
    <name>loom::ProgramEditor</name>
    <message>
        <source>The program of the nodes</source>
        <translation>节点的程序</translation>
    </message>
    <message>
        <source>Every node runs this Lua program. New starts from a classic protocol; Ctrl+S saves and runs.</source>
        <translation>每个节点都运行这个 Lua 程序。“新建”可从经典协议开始；Ctrl+S 保存并运行。</translation>
    </message>
    <message>
        <source>Open a node program</source>
        <translation>打开节点程序</translation>
    </message>
    <message>
        <source>Lua scripts (*.lua)</source>
        <translation>Lua 脚本 (*.lua)</translation>
    </message>
    <message>
        <source>New protocol</source>
        <translation>新建协议</translation>
    </message>
    <message>
        <source>Open a node program…</source>
        <translation>打开节点程序…</translation>
    </message>
    <message>
        <source>Correct version</source>
        <translation>正确版本</translation>
    </message>
    <message>
        <source>With the bug %1</source>
        <translation>带缺陷 %1</translation>
    </message>
    <message>
        <source>Run an external program…</source>
        <translation>运行外部程序…</translation>
    </message>
    <message>
        <source>Raft</source>
        <translation>Raft</translation>
    </message>
    <message>
        <source>a leader replicates a log</source>
        <translation>由领导者复制日志</translation>
    </message>
    <message>
        <source>Paxos</source>
        <translation>Paxos</translation>
    </message>
    <message>
        <source>a majority agrees on one value</source>
        <translation>多数节点就一个值达成一致</translation>
    </message>
    <message>
        <source>Two-phase commit</source>
        <translation>两阶段提交</translation>
    </message>
    <message>
        <source>all nodes commit, or none</source>
        <translation>要么全部提交，要么都不提交</translation>
    </message>
    <message>
        <source>Ring election</source>
        <translation>环形选举</translation>
    </message>
    <message>
        <source>the largest id becomes the leader</source>
        <translation>编号最大的节点成为领导者</translation>
    </message>
    <message>
        <source>Mutual exclusion</source>
        <translation>互斥</translation>
    </message>
    <message>
        <source>one node at a time holds the lock</source>
        <translation>同一时刻只有一个节点持有锁</translation>
    </message>
    <message>
        <source>Primary and backups</source>
        <translation>主备复制</translation>
    </message>
    <message>
        <source>a backup takes over after a crash</source>
        <translation>崩溃后由备份节点接管</translation>
    </message>
    <message>
        <source>Quorums</source>
        <translation>法定人数</translation>
    </message>
    <message>
        <source>reads and writes overlap</source>
        <translation>读写的副本必须重叠</translation>
    </message>
    <message>
        <source>CRDT counter</source>
        <translation>CRDT 计数器</translation>
    </message>
    <message>
        <source>counts merge without coordination</source>
        <translation>无需协调即可合并计数</translation>
    </message>
    <message>
        <source>CRDT set</source>
        <translation>CRDT 集合</translation>
    </message>
    <message>
        <source>sets merge without coordination</source>
        <translation>无需协调即可合并集合</translation>
    </message>
    <message>
        <source>Consistent hashing</source>
        <translation>一致性哈希</translation>
    </message>
    <message>
        <source>few keys move when a node joins</source>
        <translation>节点加入时只迁移少量的键</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>news spreads to random peers</source>
        <translation>把消息传给随机选出的节点</translation>
    </message>
    <message>
        <source>SWIM</source>
        <translation>SWIM</translation>
    </message>
    <message>
        <source>members detect failures by probes</source>
        <translation>成员通过探测发现故障</translation>
    </message>
    <message>
        <source>Reliable broadcast</source>
        <translation>可靠广播</translation>
    </message>
    <message>
        <source>a message reaches every node</source>
        <translation>消息送达每个节点</translation>
    </message>
    <message>
        <source>Causal broadcast</source>
        <translation>因果广播</translation>
    </message>
    <message>
        <source>no answer arrives before its question</source>
        <translation>回答不会先于问题送达</translation>
    </message>
    <message>
        <source>Lamport clocks</source>
        <translation>Lamport 时钟</translation>
    </message>
    <message>
        <source>a cause has the smaller timestamp</source>
        <translation>原因的时间戳更小</translation>
    </message>
    <message>
        <source>Vector clocks</source>
        <translation>向量时钟</translation>
    </message>
    <message>
        <source>concurrent events are recognised</source>
        <translation>识别并发的事件</translation>
    </message>
    <message>
        <source>Chandy-Lamport snapshot</source>
        <translation>Chandy-Lamport 快照</translation>
    </message>
    <message>
        <source>a consistent state is recorded</source>
        <translation>记录一致的全局状态</translation>
    </message>
    <message>
        <source>Blockchain</source>
        <translation>区块链</translation>
    </message>
    <message>
        <source>the longest chain wins</source>
        <translation>最长的链胜出</translation>
    </message>
    <message>
        <source>Double spending</source>
        <translation>双花攻击</translation>
    </message>
    <message>
        <source>an attacker races the honest miners</source>
        <translation>攻击者与诚实矿工竞速</translation>
    </message>
    <message>
        <source>Remote procedure calls</source>
        <translation>远程过程调用</translation>
    </message>
    <message>
        <source>a retried call runs at most once</source>
        <translation>重试的调用至多执行一次</translation>
    </message>
    <message>
        <source>Echo</source>
        <translation>回显</translation>
    </message>
    <message>
        <source>a node returns what it is sent</source>
        <translation>节点原样返回收到的内容</translation>
    </message>
    <message>
        <source>Bully election</source>
        <translation>霸道选举</translation>
    </message>
    <message>
        <source>the largest id that answers becomes the leader</source>
        <translation>应答者中编号最大的成为领导者</translation>
    </message>
    <message>
        <source>Chord</source>
        <translation>Chord 查找</translation>
    </message>
    <message>
        <source>fingers find a key in few hops</source>
        <translation>借助指针表，几跳就能找到键</translation>
    </message>
</context>
<context>
    <name>loom::ProgramPanel</name>
    <message>
        <source>Run it</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Program of the ranks</source>
        <translation>进程的程序</translation>
    </message>
    <message>
        <source>Every rank runs this program.</source>
        <translation>每个进程都执行这个程序。</translation>
    </message>
    <message>
        <source>Every rank runs this program. Edits go into the scenario; %1 is never written.</source>
        <translation>每个进程都执行这个程序。修改写入场景，不会改动 %1。</translation>
    </message>
    <message>
        <source>This workload is not an MPI program in text or Lua.</source>
        <translation>这个工作负载不是用文本或 Lua 写的 MPI 程序。</translation>
    </message>
</context>
<context>
    <name>loom::ProgramRecords</name>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>up</source>
        <translation>运行中</translation>
    </message>
</context>
<context>
    <name>loom::ProgramsView</name>
    <message>
        <source>Processes and their messages over time</source>
        <translation>各进程及其消息随时间的变化</translation>
    </message>
    <message>
        <source>One row for each process, one bar for each state, one arrow for each message</source>
        <translation>每个进程一行，每个状态一个色块，每条消息一个箭头</translation>
    </message>
    <message>
        <source>No messages yet: press Play.</source>
        <translation>还没有消息：请按播放。</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Cut…</source>
        <translation>切断网络…</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>恢复网络</translation>
    </message>
    <message>
        <source>Previous message (Shift+M)</source>
        <translation>上一条消息（Shift+M）</translation>
    </message>
    <message>
        <source>Next message (M)</source>
        <translation>下一条消息（M）</translation>
    </message>
    <message>
        <source>Previous state change (Shift+E)</source>
        <translation>上一次状态变化（Shift+E）</translation>
    </message>
    <message>
        <source>Next state change (E)</source>
        <translation>下一次状态变化（E）</translation>
    </message>
    <message>
        <source>Happens-before</source>
        <translation>先发生关系</translation>
    </message>
    <message>
        <source>Mark the causal past and future of the selected message</source>
        <translation>标出所选消息的因果过去和因果未来</translation>
    </message>
    <message>
        <source>Send a write…</source>
        <translation>发送写请求…</translation>
    </message>
    <message>
        <source>Variables of the nodes at the cursor</source>
        <translation>各节点在光标时刻的变量</translation>
    </message>
    <message>
        <source>All messages</source>
        <translation>全部消息</translation>
    </message>
    <message>
        <source>Unfold heartbeats, replies and repeated messages</source>
        <translation>展开心跳、应答和重复的消息</translation>
    </message>
    <message>
        <source>Variables</source>
        <translation>变量</translation>
    </message>
    <message>
        <source>Whole run</source>
        <translation>整个运行</translation>
    </message>
    <message>
        <source>Show all messages over time, instead of those that led to the violation</source>
        <translation>按时间显示全部消息，而不只是导致违规的消息</translation>
    </message>
</context>
<context>
    <name>loom::PropertyForm</name>
    <message>
        <source>Selected node</source>
        <translation>选中的节点</translation>
    </message>
    <message>
        <source>Selected switch</source>
        <translation>选中的交换机</translation>
    </message>
    <message>
        <source>Selected rack, with the links of its nodes</source>
        <translation>选中的机架及机架内的链路</translation>
    </message>
    <message>
        <source>Selected link</source>
        <translation>选中的链路</translation>
    </message>
    <message>
        <source>Selected task</source>
        <translation>选中的任务</translation>
    </message>
    <message>
        <source>Selected edge</source>
        <translation>选中的边</translation>
    </message>
    <message>
        <source>Select something in the drawing or the table to change it.</source>
        <translation>在图中或表格中选中一项，即可修改。</translation>
    </message>
    <message>
        <source>Selected</source>
        <translation>已选中</translation>
    </message>
    <message>
        <source>different</source>
        <translation>各不相同</translation>
    </message>
</context>
<context>
    <name>loom::PropertyTable</name>
    <message>
        <source>Edge</source>
        <translation>边</translation>
    </message>
    <message>
        <source>The clipboard has %1 rows, and the table has %2 from this cell on.</source>
        <translation>剪贴板有 %1 行，而表格从此单元格起只有 %2 行。</translation>
    </message>
    <message>
        <source>Row %1 of the clipboard has a cell that the table cannot take.</source>
        <translation>剪贴板第 %1 行有表格无法接受的单元格。</translation>
    </message>
    <message>
        <source>%1 in row %2 of the clipboard</source>
        <translation>剪贴板第 %2 行的%1</translation>
    </message>
    <message>
        <source>paste into %1</source>
        <translation>粘贴到 %1</translation>
    </message>
</context>
<context>
    <name>loom::QuantityEdit</name>
    <message>
        <source>different</source>
        <translation>各不相同</translation>
    </message>
</context>
<context>
    <name>loom::QuestionBox</name>
    <message>
        <source>Answer for the original scenario</source>
        <translation>原始场景的答案</translation>
    </message>
    <message>
        <source>Sources</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Move the slider, or show the answer ›</source>
        <translation>拖动滑块，或显示答案 ›</translation>
    </message>
    <message>
        <source>The result against the slider&apos;s value</source>
        <translation>结果随滑块取值的变化</translation>
    </message>
    <message>
        <source>Answer and sources</source>
        <translation>答案与来源</translation>
    </message>
</context>
<context>
    <name>loom::QuestionChart</name>
    <message>
        <source>%1 (log scale)</source>
        <translation>%1（对数刻度）</translation>
    </message>
</context>
<context>
    <name>loom::QueuePanel</name>
    <message>
        <source>Job</source>
        <translation>作业</translation>
    </message>
    <message>
        <source>Wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Cores</source>
        <translation>核心</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message numerus="yes">
        <source>%Ln job(s) waiting at %1</source>
        <translation>
            <numerusform>%1 有 %Ln 个作业在等待</numerusform>
        </translation>
    </message>
    <message>
        <source>%1; the first %2</source>
        <translation>%1；前 %2 个</translation>
    </message>
    <message>
        <source>Waiting jobs</source>
        <translation>等待中的作业</translation>
    </message>
    <message>
        <source>No job is waiting.</source>
        <translation>没有作业等待。</translation>
    </message>
    <message>
        <source>No job is waiting now. The longest waits:</source>
        <translation>此刻没有作业等待。等得最久的：</translation>
    </message>
</context>
<context>
    <name>loom::RankCharts</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Loss over time</source>
        <translation>损失随时间的变化</translation>
    </message>
    <message>
        <source>%1 at the end</source>
        <translation>最终为 %1</translation>
    </message>
    <message>
        <source>simulation</source>
        <translation>仿真</translation>
    </message>
    <message>
        <source>formula</source>
        <translation>公式</translation>
    </message>
    <message>
        <source>Memory, step and loss</source>
        <translation>显存、训练步与损失</translation>
    </message>
    <message>
        <source>The tables of a run of ranks as charts</source>
        <translation>多进程运行的各个表格，以图表显示</translation>
    </message>
    <message>
        <source>the other run</source>
        <translation>另一次运行</translation>
    </message>
</context>
<context>
    <name>loom::RankSection</name>
    <message>
        <source>It waits %1 for the late sender %2.</source>
        <translation>它等迟到的发送方 %2 用了 %1。</translation>
    </message>
    <message>
        <source>It waits %1 for the late receiver %2.</source>
        <translation>它等迟到的接收方 %2 用了 %1。</translation>
    </message>
    <message>
        <source>It waits %1 for %2.</source>
        <translation>它等 %2 用了 %1。</translation>
    </message>
    <message>
        <source>It keeps %1 waiting for %2.</source>
        <translation>它让 %1 等了 %2。</translation>
    </message>
    <message>
        <source>communication</source>
        <translation>通信</translation>
    </message>
    <message>
        <source>%1 exposed</source>
        <translation>%1 未被掩盖</translation>
    </message>
    <message>
        <source>It does the same as %1, which is simulated in its place.</source>
        <translation>它与 %1 的行为相同，由后者代为仿真。</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1（位于 %2）</translation>
    </message>
    <message>
        <source>Selected rank</source>
        <translation>选中的进程</translation>
    </message>
</context>
<context>
    <name>loom::RankSteps</name>
    <message>
        <source>One step</source>
        <translation>一步</translation>
    </message>
    <message>
        <source>Whole run</source>
        <translation>整个运行</translation>
    </message>
</context>
<context>
    <name>loom::RankTimeline</name>
    <message>
        <source>One row for each rank, one bar for each phase, one arrow for each message</source>
        <translation>每个进程一行，每个阶段一个条形，每条消息一个箭头</translation>
    </message>
    <message>
        <source>Zoom to one step</source>
        <translation>缩放到一步</translation>
    </message>
    <message>
        <source>Messages as arrows</source>
        <translation>用箭头显示消息</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>按节点分组</translation>
    </message>
    <message>
        <source>Happens-before of the clicked message</source>
        <translation>所点消息的先发生关系</translation>
    </message>
</context>
<context>
    <name>loom::RankingPanel</name>
    <message>
        <source>Ranking of schedulers</source>
        <translation>调度器排名</translation>
    </message>
    <message>
        <source>Rank by</source>
        <translation>排名依据</translation>
    </message>
    <message>
        <source>Choose a metric, or type the name of any other</source>
        <translation>选择一个指标，或输入其他指标的名称</translation>
    </message>
    <message>
        <source>rank by %1</source>
        <translation>排名依据：%1</translation>
    </message>
    <message>
        <source>%1 is better still, with %2.</source>
        <translation>%1 更好，为 %2。</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>无结果</translation>
    </message>
    <message>
        <source>Show fewer</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>Show all %1</source>
        <translation>显示全部 %1 个</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>%1 (late or over budget)</source>
        <translation>%1（超出截止时间或预算）</translation>
    </message>
</context>
<context>
    <name>loom::RealRunPanel</name>
    <message>
        <source>Open Answers</source>
        <translation>打开“答案”页</translation>
    </message>
    <message>
        <source>Measured and simulated throughput</source>
        <translation>实测与仿真的吞吐量</translation>
    </message>
    <message>
        <source>Recognised images</source>
        <translation>已识别的图像</translation>
    </message>
    <message>
        <source>Run the same job on this computer and compare the measured throughput with the simulation.</source>
        <translation>在本机上运行同一作业，比较实测与仿真的吞吐量。</translation>
    </message>
    <message>
        <source>Timing a sample of the tasks…</source>
        <translation>正在抽样测量任务耗时…</translation>
    </message>
    <message>
        <source>Running on this computer…</source>
        <translation>正在本机上运行…</translation>
    </message>
    <message>
        <source>The real run could not start</source>
        <translation>实际运行无法启动</translation>
    </message>
    <message>
        <source>This job would take about %1. Open Answers to run all or part of it.</source>
        <translation>此作业约需 %1。可在“答案”页运行全部或其中一部分。</translation>
    </message>
    <message>
        <source>The real run did not finish</source>
        <translation>实际运行未完成</translation>
    </message>
    <message>
        <source>Stop the real run</source>
        <translation>停止实际运行</translation>
    </message>
    <message>
        <source>Run on real threads</source>
        <translation>用真实线程运行</translation>
    </message>
    <message>
        <source>Measured</source>
        <translation>实测</translation>
    </message>
    <message numerus="yes">
        <source>Images per second on %n thread(s)</source>
        <translation>
            <numerusform>%n 个线程每秒识别的图像数</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Tasks per second on %n thread(s)</source>
        <translation>
            <numerusform>%n 个线程每秒完成的任务数</numerusform>
        </translation>
    </message>
    <message>
        <source>The threads waited for a core %1 of the time.</source>
        <translation>线程有 %1 的时间在等待空闲核心。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>On this computer</source>
        <translation>在本机上</translation>
    </message>
    <message>
        <source>This computer, simulated</source>
        <translation>本机的仿真</translation>
    </message>
    <message>
        <source>The dashed line is a simulation of this computer. The scenario&apos;s cluster has other speeds.</source>
        <translation>虚线是对这台计算机的仿真。场景中的集群速度不同。</translation>
    </message>
    <message>
        <source>Back to the scenario&apos;s cluster</source>
        <translation>返回场景中的集群</translation>
    </message>
    <message>
        <source>Watch the threads work</source>
        <translation>观看线程工作</translation>
    </message>
</context>
<context>
    <name>loom::RealRunner</name>
    <message>
        <source>The real run is over; choose the simulation to fork it.</source>
        <translation>实际运行已结束；请选择仿真来分叉。</translation>
    </message>
    <message>
        <source>real run</source>
        <translation>实际运行</translation>
    </message>
    <message>
        <source>A real run supports only permanent node crashes.</source>
        <translation>实际运行中只能使节点永久崩溃。</translation>
    </message>
</context>
<context>
    <name>loom::RealSchedule</name>
    <message>
        <source>Schedule of the real run</source>
        <translation>实际运行的时间线</translation>
    </message>
</context>
<context>
    <name>loom::RecentList</name>
    <message>
        <source>today %1</source>
        <translation>今天 %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>昨天</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>工作负载</translation>
    </message>
    <message>
        <source>Saved run</source>
        <translation>运行记录</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Tournament</source>
        <translation>比赛</translation>
    </message>
    <message numerus="yes">
        <source>%Ln task(s)</source>
        <translation>
            <numerusform>%Ln 个任务</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s)</source>
        <translation>
            <numerusform>%Ln 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>What you open appears here.</source>
        <translation>打开过的文件会显示在这里。</translation>
    </message>
    <message>
        <source>Locate…</source>
        <translation>查找…</translation>
    </message>
    <message>
        <source>Remove from the list</source>
        <translation>从列表中移除</translation>
    </message>
    <message>
        <source>%1 no longer exists.</source>
        <translation>%1 已不在原处。</translation>
    </message>
    <message>
        <source>Lua script</source>
        <translation>Lua 脚本</translation>
    </message>
</context>
<context>
    <name>loom::RecordedPane</name>
    <message>
        <source>recorded %1, this run %2</source>
        <translation>记录 %1，本次运行 %2</translation>
    </message>
    <message>
        <source>Timeline of the recorded run</source>
        <translation>实际运行记录的时间线</translation>
    </message>
    <message>
        <source>Close the recorded run; View &gt; Recorded run shows it again</source>
        <translation>关闭实际运行记录；“视图 &gt; 实际运行记录”可再次显示</translation>
    </message>
    <message>
        <source>Recorded</source>
        <translation>记录</translation>
    </message>
</context>
<context>
    <name>loom::Recovery</name>
    <message>
        <source>Unsaved changes cannot be kept for the next start: %1</source>
        <translation>无法为下次启动保留未保存的修改：%1</translation>
    </message>
    <message>
        <source>Unsaved work may still be open on %1. If that window is gone, it is offered here within a quarter of an hour.</source>
        <translation>未保存的工作可能仍在 %1 上打开着。如果那个窗口已经不在了，一刻钟之内会在这里提示恢复。</translation>
    </message>
    <message>
        <source>The unsaved work is open in another window or no longer exists.</source>
        <translation>未保存的工作已在另一个窗口中打开，或者已经不在了。</translation>
    </message>
</context>
<context>
    <name>loom::RecoveryBar</name>
    <message>
        <source>Discard unsaved work</source>
        <translation>丢弃未保存的工作</translation>
    </message>
    <message numerus="yes">
        <source>%n run(s) could not be read.</source>
        <translation>
            <numerusform>有 %n 次运行无法读取。</numerusform>
        </translation>
    </message>
    <message>
        <source>Untitled</source>
        <translation>未命名</translation>
    </message>
    <message>
        <source>The program ended before “%1” was saved (%2).</source>
        <translation>“%1”还没有保存，程序就结束了（%2）。</translation>
    </message>
    <message numerus="yes">
        <source>%n more are waiting.</source>
        <translation>
            <numerusform>另有 %n 份等待处理。</numerusform>
        </translation>
    </message>
    <message>
        <source>Re&amp;store</source>
        <translation>恢复(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Not now</source>
        <translation>以后再说(&amp;N)</translation>
    </message>
    <message>
        <source>It is offered again at the next start, and under File</source>
        <translation>下次启动时会再次提示，也可以在“文件”菜单中找到</translation>
    </message>
    <message>
        <source>D&amp;iscard…</source>
        <translation>丢弃(&amp;I)…</translation>
    </message>
    <message>
        <source>The unsaved work cannot be recovered afterwards. Discard it?</source>
        <translation>丢弃后无法恢复。确定要丢弃吗？</translation>
    </message>
    <message numerus="yes">
        <source>%n run(s) can be restored with it.</source>
        <translation>
            <numerusform>可一并恢复 %n 次运行。</numerusform>
        </translation>
    </message>
    <message>
        <source>An unsaved script can be restored too.</source>
        <translation>未保存的脚本也可以恢复。</translation>
    </message>
    <message>
        <source>There is no unsaved work to restore.</source>
        <translation>没有可恢复的未保存工作。</translation>
    </message>
    <message>
        <source>The program cannot be restarted.</source>
        <translation>无法重新启动程序。</translation>
    </message>
</context>
<context>
    <name>loom::RegionView</name>
    <message>
        <source>Tiers and regions</source>
        <translation>层级与区域</translation>
    </message>
    <message>
        <source>From</source>
        <translation>起始</translation>
    </message>
    <message>
        <source>To</source>
        <translation>接收方</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Restricted</source>
        <translation>受限</translation>
    </message>
    <message>
        <source>Against the rules</source>
        <translation>违反规则</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>费用</translation>
    </message>
</context>
<context>
    <name>loom::RemediesView</name>
    <message>
        <source>Simulating changes…</source>
        <translation>正在仿真各项改动…</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>p99 latency</source>
        <translation>p99 延迟</translation>
    </message>
</context>
<context>
    <name>loom::ReplicaMap</name>
    <message>
        <source>Replicas of blocks by node and rack</source>
        <translation>各节点与机架上的数据块副本</translation>
    </message>
    <message>
        <source>block %1</source>
        <translation>块 %1</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>Lost: %1 of %2 blocks. A dot is a replica.</source>
        <translation>%2 个块中丢失 %1 个。每个圆点是一个副本。</translation>
    </message>
    <message>
        <source>Block</source>
        <translation>块</translation>
    </message>
    <message>
        <source>Readable on</source>
        <translation>可读取的节点</translation>
    </message>
</context>
<context>
    <name>loom::RequestForm</name>
    <message>
        <source>Undo my changes</source>
        <translation>撤销我的改动</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>请选择…</translation>
    </message>
    <message>
        <source>Type a value and press Enter, or use Up and Down</source>
        <translation>输入数值后按 Enter，也可以用上下方向键</translation>
    </message>
    <message>
        <source>This run cannot finish. Choose “Undo my changes” and try again.</source>
        <translation>这次运行无法完成。请点“撤销我的改动”，再试一次。</translation>
    </message>
    <message>
        <source>Mean of %1 runs</source>
        <translation>%1 次运行的平均值</translation>
    </message>
    <message>
        <source>✓ Done</source>
        <translation>✓ 完成了</translation>
    </message>
    <message>
        <source>○ Not done yet</source>
        <translation>○ 还没完成</translation>
    </message>
</context>
<context>
    <name>loom::RequestView</name>
    <message>
        <source>Requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>The queue time, prefill and output tokens of each request, by replica</source>
        <translation>各副本上每个请求的排队时间、预填充和输出词元</translation>
    </message>
</context>
<context>
    <name>loom::RobustnessBox</name>
    <message>
        <source>with estimates 20 % off</source>
        <translation>估计有 20% 的误差时</translation>
    </message>
    <message>
        <source>on other clusters</source>
        <translation>在其他集群上</translation>
    </message>
    <message>
        <source>on other workflows</source>
        <translation>在其他工作流上</translation>
    </message>
    <message>
        <source>when a node crashes</source>
        <translation>有节点崩溃时</translation>
    </message>
    <message>
        <source>Does the ranking hold?</source>
        <translation>排名是否成立？</translation>
    </message>
    <message>
        <source>a crash</source>
        <translation>节点崩溃</translation>
    </message>
    <message>
        <source>wrong estimates</source>
        <translation>估计有误</translation>
    </message>
    <message>
        <source>Simulating…</source>
        <translation>正在仿真…</translation>
    </message>
    <message>
        <source>Only built-in schedulers and saved scripts took part.</source>
        <translation>只有内置调度器和已保存的脚本参加。</translation>
    </message>
    <message>
        <source>Open as a tournament</source>
        <translation>作为比赛打开</translation>
    </message>
</context>
<context>
    <name>loom::RuleSection</name>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>What %1 decided</source>
        <translation>%1 的决策</translation>
    </message>
    <message>
        <source>%1 (%2 to %3 of %4)</source>
        <translation>%1（第 %2 至 %3 条，共 %4 条）</translation>
    </message>
</context>
<context>
    <name>loom::RunCanvas</name>
    <message>
        <source>%1 since %2</source>
        <translation>%1（自 %2 起）</translation>
    </message>
    <message>
        <source> on %1</source>
        <translation>，在 %1 上</translation>
    </message>
    <message>
        <source>attempt %L1</source>
        <translation>第 %L1 次尝试</translation>
    </message>
    <message numerus="yes">
        <source>%n predecessor(s)</source>
        <translation>
            <numerusform>%n 个前驱</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n successor(s)</source>
        <translation>
            <numerusform>%n 个后继</numerusform>
        </translation>
    </message>
    <message>
        <source>There is no run yet.</source>
        <translation>还没有运行结果。</translation>
    </message>
    <message>
        <source>At %1</source>
        <translation>%1 时</translation>
    </message>
    <message>
        <source>%L1 running</source>
        <translation>%L1 个运行中</translation>
    </message>
    <message>
        <source>%L1 of %L2 done</source>
        <translation>已完成 %L1/%L2</translation>
    </message>
    <message>
        <source>%1 down</source>
        <translation>%1 宕机</translation>
    </message>
    <message numerus="yes">
        <source>%n more node(s) down</source>
        <translation>
            <numerusform>另有 %n 个节点宕机</numerusform>
        </translation>
    </message>
    <message>
        <source>Selected</source>
        <translation>已选中</translation>
    </message>
</context>
<context>
    <name>loom::RunDisplay</name>
    <message>
        <source>%1 without the failure</source>
        <translation>%1 去掉故障</translation>
    </message>
</context>
<context>
    <name>loom::RunLoadChart</name>
    <message>
        <source>Simulating other loads…</source>
        <translation>正在仿真其他负载…</translation>
    </message>
</context>
<context>
    <name>loom::RunPane</name>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Show this run in the other views</source>
        <translation>在其他视图中显示这次运行</translation>
    </message>
    <message>
        <source>What will happen?</source>
        <translation>结果会怎样？</translation>
    </message>
    <message>
        <source>Your run</source>
        <translation>你的运行</translation>
    </message>
    <message>
        <source>Hidden until you have guessed.</source>
        <translation>猜过之后才揭晓。</translation>
    </message>
    <message>
        <source>Not measured yet.</source>
        <translation>还没有实测。</translation>
    </message>
    <message>
        <source>Measured on this computer.</source>
        <translation>在本机上实测。</translation>
    </message>
    <message>
        <source>One of %1 runs. Their mean: %2</source>
        <translation>%1 次运行中的一次。平均：%2</translation>
    </message>
    <message>
        <source>One of %1 runs.</source>
        <translation>%1 次运行中的一次。</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Show the runs of the lesson again</source>
        <translation>重新显示本课原来的运行</translation>
    </message>
    <message>
        <source>Add a node</source>
        <translation>添加节点</translation>
    </message>
    <message>
        <source>This cluster cannot get another node.</source>
        <translation>此集群无法再添加节点。</translation>
    </message>
    <message>
        <source>The rest is hidden until you have guessed.</source>
        <translation>猜过之后才会显示其余部分。</translation>
    </message>
</context>
<context>
    <name>loom::RunTableModel</name>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
</context>
<context>
    <name>loom::RunsPanel</name>
    <message>
        <source>Runs</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Makespan</source>
        <translation>完工时间</translation>
    </message>
    <message>
        <source>Pinned</source>
        <translation>已固定</translation>
    </message>
    <message>
        <source>Show this run</source>
        <translation>显示这次运行</translation>
    </message>
    <message>
        <source>Compare with it</source>
        <translation>与它对比</translation>
    </message>
    <message>
        <source>Name…</source>
        <translation>命名…</translation>
    </message>
    <message>
        <source>Pin or unpin</source>
        <translation>固定或取消固定</translation>
    </message>
    <message>
        <source>Name of run %1</source>
        <translation>运行 %1 的名称</translation>
    </message>
    <message>
        <source>A run with a name stays in the list.</source>
        <translation>命名后的运行会一直留在列表中。</translation>
    </message>
</context>
<context>
    <name>loom::ScenarioNameForm</name>
    <message>
        <source>Scenario name</source>
        <translation>场景名称</translation>
    </message>
    <message>
        <source>Description…</source>
        <translation>说明…</translation>
    </message>
    <message>
        <source>rename the scenario</source>
        <translation>重命名场景</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>describe the scenario</source>
        <translation>修改场景说明</translation>
    </message>
</context>
<context>
    <name>loom::ScenarioPanel</name>
    <message>
        <source>a job, described in the scenario&apos;s text</source>
        <translation>作业，在场景文本中描述</translation>
    </message>
    <message numerus="yes">
        <source>%n task(s)</source>
        <translation>
            <numerusform>%n 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>showing %1 of %2</source>
        <translation>共 %2 项，显示 %1 项</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>%1 时</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>%1 完成后</translation>
    </message>
    <message>
        <source>scheduler %1</source>
        <translation>调度器 %1</translation>
    </message>
    <message>
        <source>%1 before a task</source>
        <translation>任务启动 %1</translation>
    </message>
    <message>
        <source>%1 before a transfer</source>
        <translation>传输启动 %1</translation>
    </message>
    <message>
        <source>submitted at %1</source>
        <translation>%1 时提交</translation>
    </message>
    <message>
        <source>priority %1</source>
        <translation>优先级 %1</translation>
    </message>
    <message numerus="yes">
        <source>at most %n core(s)</source>
        <translation>
            <numerusform>最多 %n 个核心</numerusform>
        </translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Double-click to edit</source>
        <translation>双击即可编辑</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>工作负载</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Policy</source>
        <translation>策略</translation>
    </message>
    <message>
        <source>Failures</source>
        <translation>故障</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n core(s)</source>
        <translation>
            <numerusform>%n 个核心</numerusform>
        </translation>
    </message>
    <message>
        <source>system %1</source>
        <translation>系统 %1</translation>
    </message>
    <message>
        <source>fair shares</source>
        <translation>公平共享</translation>
    </message>
    <message>
        <source>cores in list order</source>
        <translation>按列表顺序分配核心</translation>
    </message>
    <message>
        <source>How workloads of equal priority share free cores. A greater priority always goes first.</source>
        <translation>优先级相同的工作负载如何分配空闲核心。优先级高的总是先得。</translation>
    </message>
    <message>
        <source>network %1</source>
        <translation>网络 %1</translation>
    </message>
    <message>
        <source>compute model %1</source>
        <translation>计算模型 %1</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>种子 %1</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Right-click a node in the cluster to crash it at the cursor&apos;s time.</source>
        <translation>右键单击集群中的节点，可使它在光标所在时刻崩溃。</translation>
    </message>
    <message>
        <source>%1 down %2</source>
        <translation>%1 宕机 %2</translation>
    </message>
    <message>
        <source>%1 ×%2 slower from %3</source>
        <translation>%1 自 %3 起速度降为 1/%2</translation>
    </message>
    <message>
        <source>every node</source>
        <translation>每个节点</translation>
    </message>
    <message>
        <source>%1 fails every %2 on average</source>
        <translation>%1 平均每 %2 故障一次</translation>
    </message>
    <message>
        <source>%1 of messages lost</source>
        <translation>%1 的消息丢失</translation>
    </message>
    <message>
        <source>messages disturbed</source>
        <translation>消息受到干扰</translation>
    </message>
    <message>
        <source>runs on %1</source>
        <translation>位于 %1</translation>
    </message>
    <message>
        <source>if it fails, the workload restarts</source>
        <translation>宕机后工作负载重新开始</translation>
    </message>
    <message>
        <source>failover after %1</source>
        <translation>%1 后故障切换</translation>
    </message>
    <message>
        <source>%1 per decision</source>
        <translation>每次决策 %1</translation>
    </message>
    <message>
        <source>%1 per report</source>
        <translation>每次汇报 %1</translation>
    </message>
    <message>
        <source>speculative execution at ×%1</source>
        <translation>达到 ×%1 时推测执行</translation>
    </message>
    <message>
        <source>A task that has run %1 times as long as expected gets a speculative attempt; the first to finish wins.</source>
        <translation>任务的运行时间达到预期的 %1 倍时启动推测执行；采用先完成的结果。</translation>
    </message>
    <message>
        <source>%1 per command</source>
        <translation>每条指令 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln edge(s)</source>
        <translation>
            <numerusform>%Ln 条边</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>loom::ScenarioStudy</name>
    <message>
        <source>the plan&apos;s question</source>
        <translation>规划的条件</translation>
    </message>
</context>
<context>
    <name>loom::ScheduleCanvas</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>One row for each node, one lane for each core, one bar for each attempt of a task</source>
        <translation>每行是一个节点，每个核心占一个槽位，每个色块是任务的一次尝试</translation>
    </message>
    <message>
        <source>What each node does, and when, appears here once a run has begun.</source>
        <translation>运行开始后，这里显示每个节点在何时做什么。</translation>
    </message>
    <message>
        <source>A row for each node</source>
        <translation>每个节点一行</translation>
    </message>
    <message>
        <source>Collapse the stages</source>
        <translation>折叠阶段</translation>
    </message>
    <message>
        <source>Expand the stages</source>
        <translation>展开阶段</translation>
    </message>
</context>
<context>
    <name>loom::SchedulerCatalogue</name>
    <message>
        <source>No scheduler matches.</source>
        <translation>没有符合的调度器。</translation>
    </message>
    <message>
        <source>Search by name, idea or author</source>
        <translation>按名称、思路或作者搜索</translation>
    </message>
    <message>
        <source>Schedulers</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>说明</translation>
    </message>
</context>
<context>
    <name>loom::SchedulerCombo</name>
    <message>
        <source>A script …</source>
        <translation>脚本…</translation>
    </message>
    <message>
        <source>Open a scheduler script</source>
        <translation>打开调度器脚本</translation>
    </message>
    <message>
        <source>Rank all that suit…</source>
        <translation>给适用者排名…</translation>
    </message>
    <message>
        <source>recorded order</source>
        <translation>记录的顺序</translation>
    </message>
    <message>
        <source>Scripts (*.lua *.py)</source>
        <translation>脚本 (*.lua *.py)</translation>
    </message>
</context>
<context>
    <name>loom::SchedulerEditor</name>
    <message>
        <source>The scheduler&apos;s script</source>
        <translation>调度器脚本</translation>
    </message>
    <message>
        <source>Write react(ready) to place tasks during the run, or plan() to place all of them before it. New starts from an example.</source>
        <translation>编写 react(ready) 可在运行中放置任务，编写 plan() 可在运行前放置全部任务。点击“新建”可从示例开始。</translation>
    </message>
    <message>
        <source>Click a version to bring its text back.</source>
        <translation>点击某个版本可恢复其代码。</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Printed up to the cursor</source>
        <translation>截至光标处的输出</translation>
    </message>
    <message>
        <source>The script is running…</source>
        <translation>脚本正在运行…</translation>
    </message>
    <message>
        <source>It runs as you type. Ctrl+Space lists the calls.</source>
        <translation>边输入边运行。按 Ctrl+Space 列出可用函数。</translation>
    </message>
</context>
<context>
    <name>loom::SchedulerPage</name>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>How to write a scheduler…</source>
        <translation>如何编写调度器…</translation>
    </message>
    <message>
        <source>Which is best here?</source>
        <translation>这里哪个最好？</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>工作负载</translation>
    </message>
    <message>
        <source>As text</source>
        <translation>文本形式</translation>
    </message>
    <message>
        <source>Conditions</source>
        <translation>运行条件</translation>
    </message>
    <message>
        <source>All workloads</source>
        <translation>所有工作负载</translation>
    </message>
    <message>
        <source>The workloads have different schedulers. Choose a workload above, or one scheduler for all.</source>
        <translation>各工作负载的调度器不同。请在上方选一个工作负载，或为它们选同一个调度器。</translation>
    </message>
    <message>
        <source>The scenario runs this script.</source>
        <translation>场景用这个脚本调度。</translation>
    </message>
    <message>
        <source>It is a part of a program in Python or C++, and runs only there.</source>
        <translation>它属于一个 Python 或 C++ 程序，只能在该程序中运行。</translation>
    </message>
    <message>
        <source>There is no such scheduler.</source>
        <translation>没有这个调度器。</translation>
    </message>
    <message>
        <source>Source: %1</source>
        <translation>出处：%1</translation>
    </message>
    <message>
        <source>It replaces the scheduler and the fault-tolerance settings. Choose a scheduler to go back.</source>
        <translation>它取代调度器和各项容错措施。选择一个调度器即可返回。</translation>
    </message>
    <message>
        <source>Write your own in Lua…</source>
        <translation>用 Lua 自己编写…</translation>
    </message>
</context>
<context>
    <name>loom::ScriptFile</name>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>%1 exceeds the size limit for scripts (1 MB).</source>
        <translation>%1 超过脚本允许的长度（1 MB）。</translation>
    </message>
    <message>
        <source>%1 is not UTF-8 text.</source>
        <translation>%1 不是 UTF-8 文本。</translation>
    </message>
</context>
<context>
    <name>loom::ScriptPanel</name>
    <message>
        <source>&amp;Open…</source>
        <translation>打开(&amp;O)…</translation>
    </message>
    <message>
        <source>Save and &amp;run</source>
        <translation>保存并运行(&amp;R)</translation>
    </message>
    <message>
        <source>Save &amp;as…</source>
        <translation>另存为(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Go there</source>
        <translation>转到该行(&amp;G)</translation>
    </message>
    <message>
        <source>Lua. Ctrl+S saves and runs it, Ctrl+Tab leaves the editor.</source>
        <translation>Lua。Ctrl+S 保存并运行，Ctrl+Tab 离开编辑器。</translation>
    </message>
    <message>
        <source>New</source>
        <translation>新建</translation>
    </message>
    <message>
        <source>Start from an example, or from nothing</source>
        <translation>从示例或空白开始</translation>
    </message>
    <message>
        <source>Save the script and run the scenario under it (Ctrl+S in the editor)</source>
        <translation>保存脚本，并用它运行场景（在编辑器中按 Ctrl+S）</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>first in, first out</source>
        <translation>先进先出</translation>
    </message>
    <message>
        <source>HEFT in ten lines</source>
        <translation>十行写成的 HEFT</translation>
    </message>
    <message>
        <source>to the node that has the inputs</source>
        <translation>放到已有输入的节点</translation>
    </message>
    <message>
        <source>the shorter of two random queues</source>
        <translation>两个随机队列中较短的一个</translation>
    </message>
    <message>
        <source>HEFT with ranks that you can change</source>
        <translation>可以修改优先级的 HEFT</translation>
    </message>
    <message>
        <source>HEFT that plans again after a repair or a late task</source>
        <translation>在节点修复或任务延误后重新制定方案的 HEFT</translation>
    </message>
    <message>
        <source>the task that can finish first</source>
        <translation>能最早完成的任务优先</translation>
    </message>
    <message>
        <source>equal shares for moldable jobs</source>
        <translation>为可塑作业均分资源</translation>
    </message>
    <message>
        <source>earliest deadline first</source>
        <translation>最早截止时间优先</translation>
    </message>
    <message>
        <source>shortest remaining time first</source>
        <translation>最短剩余时间优先</translation>
    </message>
    <message>
        <source>round robin with time slices</source>
        <translation>按时间片轮转</translation>
    </message>
    <message>
        <source>wait for the cleanest electricity</source>
        <translation>等到碳强度最低时</translation>
    </message>
    <message>
        <source>EASY backfilling</source>
        <translation>EASY 回填</translation>
    </message>
    <message>
        <source>the schedules of a parallel loop</source>
        <translation>并行循环的调度方式</translation>
    </message>
    <message>
        <source>pack or spread the parts of jobs</source>
        <translation>集中或分散放置作业的各份</translation>
    </message>
    <message>
        <source>least attained service first</source>
        <translation>最少已获服务优先</translation>
    </message>
    <message>
        <source>dominant resource fairness among users</source>
        <translation>用户间的主导资源公平</translation>
    </message>
    <message>
        <source>reject jobs that would miss their deadline</source>
        <translation>拒绝会错过截止时间的作业</translation>
    </message>
    <message>
        <source>Empty</source>
        <translation>空白</translation>
    </message>
    <message>
        <source>The new script</source>
        <translation>新脚本</translation>
    </message>
    <message>
        <source>Unsaved script</source>
        <translation>未保存的脚本</translation>
    </message>
    <message>
        <source>%1 has changes that are not saved. Save them?</source>
        <translation>%1 有未保存的更改。要保存吗？</translation>
    </message>
    <message>
        <source>Open a scheduler&apos;s script</source>
        <translation>打开调度器脚本</translation>
    </message>
    <message>
        <source>Lua scripts (*.lua)</source>
        <translation>Lua 脚本 (*.lua)</translation>
    </message>
    <message>
        <source>Save the script</source>
        <translation>保存脚本</translation>
    </message>
    <message>
        <source>No script yet</source>
        <translation>尚无脚本</translation>
    </message>
    <message>
        <source>New, not saved</source>
        <translation>新建，未保存</translation>
    </message>
    <message>
        <source>%1 · the scenario&apos;s scheduler</source>
        <translation>%1 · 场景的调度器</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>%1 · kept in the scenario</source>
        <translation>%1 · 保存在场景中</translation>
    </message>
</context>
<context>
    <name>loom::SearchModel</name>
    <message>
        <source>Go to %1</source>
        <translation>转到 %1</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>task</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
</context>
<context>
    <name>loom::SearchPopup</name>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>t: tasks   n: nodes   &gt; commands   @ time</source>
        <translation>t: 任务   n: 节点   &gt; 命令   @ 时刻</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>共 %2 项，显示 %1 项</translation>
    </message>
    <message>
        <source>Search commands, lessons, the manual, tasks and nodes, or type a time</source>
        <translation>搜索命令、课程、手册、任务和节点，或输入时间</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>搜索结果</translation>
    </message>
    <message>
        <source>No results.</source>
        <translation>没有结果。</translation>
    </message>
</context>
<context>
    <name>loom::SentenceList</name>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>failure removed</source>
        <translation>移除故障</translation>
    </message>
    <message>
        <source>Less</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
</context>
<context>
    <name>loom::ServingPlanStudy</name>
    <message>
        <source>A scenario cannot hold a value or a path with a comma, quotation marks or an unmatched bracket.</source>
        <translation>场景中的值或路径不能含有逗号、引号或不成对的方括号。</translation>
    </message>
    <message>
        <source>save the scenario under this name first</source>
        <translation>请先用这个名字保存场景</translation>
    </message>
    <message numerus="yes">
        <source>%Ln GPU(s)</source>
        <translation>
            <numerusform>%Ln 个 GPU</numerusform>
        </translation>
    </message>
    <message>
        <source>the cheapest</source>
        <translation>最便宜的</translation>
    </message>
    <message>
        <source>Add a unit, such as ms or s.</source>
        <translation>请加上单位，如 ms 或 s。</translation>
    </message>
</context>
<context>
    <name>loom::SizingPage</name>
    <message>
        <source>Simulating fleets of GPUs…</source>
        <translation>正在仿真各种 GPU 配置…</translation>
    </message>
    <message>
        <source>Configurations</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>What is served</source>
        <translation>服务内容</translation>
    </message>
    <message>
        <source>Quantisation</source>
        <translation>量化</translation>
    </message>
    <message>
        <source>Request file</source>
        <translation>请求文件</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>Requests/s</source>
        <translation>每秒请求数</translation>
    </message>
    <message>
        <source>Prompt tokens</source>
        <translation>提示词元数</translation>
    </message>
    <message>
        <source>Output tokens</source>
        <translation>输出词元数</translation>
    </message>
    <message>
        <source>First token</source>
        <translation>首词元</translation>
    </message>
    <message>
        <source>Per token</source>
        <translation>每个词元</translation>
    </message>
    <message>
        <source>End to end</source>
        <translation>端到端</translation>
    </message>
    <message>
        <source>Or other goals</source>
        <translation>或其他目标</translation>
    </message>
    <message>
        <source>such as %1</source>
        <translation>例如 %1</translation>
    </message>
    <message>
        <source>Hardware</source>
        <translation>硬件</translation>
    </message>
    <message>
        <source>GPU</source>
        <translation>GPU</translation>
    </message>
    <message>
        <source>another</source>
        <translation>其他</translation>
    </message>
    <message>
        <source>Hourly prices</source>
        <translation>每小时价格</translation>
    </message>
    <message>
        <source>Benchmark</source>
        <translation>基准测试</translation>
    </message>
    <message>
        <source>to calibrate on</source>
        <translation>用于校准</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>The curve appears when a configuration meets the goals.</source>
        <translation>有配置达到目标时，这里会显示曲线。</translation>
    </message>
    <message>
        <source>the inputs are saved with the scenario</source>
        <translation>输入随场景一起保存</translation>
    </message>
    <message>
        <source>independent of the open scenario</source>
        <translation>与当前打开的场景无关</translation>
    </message>
    <message>
        <source>Open a benchmark result to fit the engine to it.</source>
        <translation>打开一份基准测试结果，即可据此拟合引擎参数。</translation>
    </message>
    <message>
        <source>vLLM command</source>
        <translation>vLLM 命令</translation>
    </message>
    <message>
        <source>The command appears when a language model meets the goals.</source>
        <translation>语言模型满足目标后，此处会显示命令。</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Only its model</source>
        <translation>仅限其中的模型</translation>
    </message>
    <message>
        <source>GPUs you have</source>
        <translation>现有 GPU 数</translation>
    </message>
    <message>
        <source>finds their highest load</source>
        <translation>求其最大负载</translation>
    </message>
    <message>
        <source>Model name or config.json</source>
        <translation>模型名称或 config.json</translation>
    </message>
    <message>
        <source>Concurrent users</source>
        <translation>并发用户数</translation>
    </message>
    <message>
        <source>Further goals for the 99th percentile</source>
        <translation>其他第 99 百分位目标</translation>
    </message>
    <message>
        <source>the model</source>
        <translation>该模型</translation>
    </message>
    <message>
        <source>with the first token in {system.ttftGoal} and each further one in {system.tpotGoal}</source>
        <translation>首词元不超过 {system.ttftGoal}，后续每词元不超过 {system.tpotGoal}</translation>
    </message>
    <message>
        <source>within the goals</source>
        <translation>且达到目标</translation>
    </message>
    <message>
        <source> for %1 users</source>
        <translation>，%1 个用户</translation>
    </message>
    <message>
        <source> at {workload.rate} requests a second</source>
        <translation>，每秒 {workload.rate} 个请求</translation>
    </message>
    <message>
        <source>Using %1 of {platform.gpu} GPUs, what is the highest load of %2%3, %4?</source>
        <translation>用 %1 块 {platform.gpu} GPU 服务 %2%3，%4，最高负载是多少？</translation>
    </message>
    <message>
        <source>Using {platform.gpu} GPUs, how many serve %1%2, %3?</source>
        <translation>用 {platform.gpu} GPU 服务 %1%2，%3，需要多少块？</translation>
    </message>
</context>
<context>
    <name>loom::SliderCurve</name>
    <message>
        <source>The mean wait along the slider</source>
        <translation>平均等待时间随滑块的变化</translation>
    </message>
    <message>
        <source>The makespan along the slider</source>
        <translation>完工时间随滑块的变化</translation>
    </message>
</context>
<context>
    <name>loom::SourcePanel</name>
    <message>
        <source>Start from</source>
        <translation>从模板开始</translation>
    </message>
    <message>
        <source>Use a file…</source>
        <translation>使用文件…</translation>
    </message>
    <message>
        <source>Made by %1. The first direct edit writes it into the scenario as an explicit list.</source>
        <translation>由 %1 生成。第一次直接编辑时，会逐项写入场景。</translation>
    </message>
    <message>
        <source>Written in the scenario as an explicit list. Starting from something else replaces it.</source>
        <translation>已逐项写在场景中。选择模板会替换现有内容。</translation>
    </message>
    <message>
        <source>Read from %1. Edits go into the scenario; that file is never written.</source>
        <translation>来自 %1。修改保存在场景中，原文件保持不变。</translation>
    </message>
</context>
<context>
    <name>loom::SpecEditor</name>
    <message>
        <source>not set</source>
        <translation>未设置</translation>
    </message>
    <message>
        <source>Back to %1</source>
        <translation>恢复为 %1</translation>
    </message>
    <message>
        <source>%1 is not allowed in a list of parameters</source>
        <translation>%1 不能写入参数列表</translation>
    </message>
</context>
<context>
    <name>loom::StageView</name>
    <message>
        <source>At the cursor:</source>
        <translation>在光标处：</translation>
    </message>
    <message>
        <source>Crash…</source>
        <translation>制造故障…</translation>
    </message>
    <message>
        <source>Right-click a node to break it.</source>
        <translation>右键单击节点，让它出故障。</translation>
    </message>
</context>
<context>
    <name>loom::StartPage</name>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Guess first, then watch what happens.</source>
        <translation>先猜一猜，再看结果。</translation>
    </message>
    <message>
        <source>All %1 lessons ›</source>
        <translation>全部 %1 课 ›</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>示例</translation>
    </message>
    <message>
        <source>Open, play, change anything: you work on a copy.</source>
        <translation>打开、播放、随意修改：你用的是副本。</translation>
    </message>
    <message>
        <source>All %1 examples ›</source>
        <translation>全部 %1 个示例 ›</translation>
    </message>
    <message>
        <source>Applications</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>A question from each field, and a slider that answers it.</source>
        <translation>每个领域一个问题，拖动滑块寻找答案。</translation>
    </message>
    <message>
        <source>All %1 applications ›</source>
        <translation>全部 %1 个应用 ›</translation>
    </message>
    <message>
        <source>What would you like to do?</source>
        <translation>你想做什么？</translation>
    </message>
    <message>
        <source>Clusterloom shows how work runs on a cluster, why it takes so long, and what would help.</source>
        <translation>Clusterloom 展示任务如何在集群上运行、为什么耗时这么久，以及怎样改进。</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Lessons and examples</source>
        <translation>课程与示例</translation>
    </message>
</context>
<context>
    <name>loom::StatusLine</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>Loading …</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>就绪</translation>
    </message>
    <message>
        <source>saved run</source>
        <translation>运行记录</translation>
    </message>
    <message>
        <source>not saved</source>
        <translation>未保存</translation>
    </message>
    <message>
        <source>saved</source>
        <translation>已保存</translation>
    </message>
    <message>
        <source>script not saved</source>
        <translation>脚本未保存</translation>
    </message>
    <message>
        <source>event %1 of %2</source>
        <translation>第 %1 个事件，共 %2 个</translation>
    </message>
    <message>
        <source>scheduler %1 (%2)</source>
        <translation>调度器 %1（%2）</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Show the random seed, the number of events and the speed of the simulator</source>
        <translation>显示随机种子、事件数和仿真器的速度</translation>
    </message>
    <message>
        <source>random seed %1</source>
        <translation>随机种子 %1</translation>
    </message>
    <message>
        <source>simulated at %1 events per second</source>
        <translation>每秒仿真 %1 个事件</translation>
    </message>
    <message>
        <source>unchanged</source>
        <translation>未修改</translation>
    </message>
</context>
<context>
    <name>loom::StepDots</name>
    <message>
        <source>Step %1 of %2</source>
        <translation>第 %1 步，共 %2 步</translation>
    </message>
</context>
<context>
    <name>loom::StopText</name>
    <message>
        <source>Measuring on this computer…</source>
        <translation>正在本机上实测…</translation>
    </message>
    <message>
        <source>Watch…</source>
        <translation>请看…</translation>
    </message>
    <message>
        <source>Your guess: %1</source>
        <translation>你猜的是：%1</translation>
    </message>
    <message>
        <source>The class guessed: %1</source>
        <translation>全班猜的是：%1</translation>
    </message>
    <message>
        <source>The work is really being done, so this takes a moment.</source>
        <translation>这次是真的在计算，请稍等片刻。</translation>
    </message>
    <message>
        <source>The class is split</source>
        <translation>全班意见不一</translation>
    </message>
    <message>
        <source>✓ Right</source>
        <translation>✓ 猜对了</translation>
    </message>
    <message>
        <source>Hands that were right: %1 of %2</source>
        <translation>%2 人举手，%1 人猜对</translation>
    </message>
    <message>
        <source>What if?</source>
        <translation>换个做法呢？</translation>
    </message>
    <message>
        <source>Try something else on a copy…</source>
        <translation>在副本上试试别的…</translation>
    </message>
    <message>
        <source>The vote is tied between:</source>
        <translation>以下答案举手的人一样多：</translation>
    </message>
    <message>
        <source>✗ Not right, although you were sure</source>
        <translation>✗ 很有把握，却没猜中</translation>
    </message>
    <message>
        <source>✗ Not right</source>
        <translation>✗ 没猜中</translation>
    </message>
    <message>
        <source>Attempt %1. The first guess: %2</source>
        <translation>这是第 %1 次猜。第一次猜的是：%2</translation>
    </message>
</context>
<context>
    <name>loom::StreamView</name>
    <message>
        <source>Operators and lag</source>
        <translation>算子与积压</translation>
    </message>
    <message>
        <source>Backpressure</source>
        <translation>反压</translation>
    </message>
    <message>
        <source>Utilisation of the busiest subtask</source>
        <translation>最忙实例的利用率</translation>
    </message>
    <message>
        <source>Events read per second</source>
        <translation>每秒读取的事件</translation>
    </message>
    <message>
        <source>Arriving</source>
        <translation>到达</translation>
    </message>
    <message>
        <source>bottleneck</source>
        <translation>瓶颈</translation>
    </message>
    <message>
        <source>%1 blocked</source>
        <translation>阻塞 %1</translation>
    </message>
    <message>
        <source>%1 busy</source>
        <translation>忙碌 %1</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Lag: %1 events; latency: %2</source>
        <translation>积压：%1 个事件；延迟：%2</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>算子</translation>
    </message>
    <message>
        <source>Parallelism</source>
        <translation>并行度</translation>
    </message>
    <message>
        <source>Events per second</source>
        <translation>每秒事件数</translation>
    </message>
    <message>
        <source>Utilisation</source>
        <translation>利用率</translation>
    </message>
    <message>
        <source>Events waiting</source>
        <translation>等待的事件</translation>
    </message>
    <message>
        <source>Means over the run</source>
        <translation>整次运行的平均值</translation>
    </message>
    <message>
        <source>Lag: up to %1 events</source>
        <translation>积压：最多 %1 个事件</translation>
    </message>
    <message>
        <source>Lag: %1 events</source>
        <translation>积压：%1 个事件</translation>
    </message>
</context>
<context>
    <name>loom::Studio</name>
    <message>
        <source>%1: the network heals</source>
        <translation>%1：网络恢复</translation>
    </message>
    <message>
        <source>Cancelled.</source>
        <translation>已取消。</translation>
    </message>
    <message>
        <source>real run</source>
        <translation>实际运行</translation>
    </message>
    <message>
        <source>scheduler %1</source>
        <translation>调度器 %1</translation>
    </message>
    <message>
        <source>system %1</source>
        <translation>系统 %1</translation>
    </message>
    <message>
        <source>changes in %1</source>
        <translation>%1 中的更改</translation>
    </message>
    <message>
        <source>network %1</source>
        <translation>网络 %1</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>种子 %1</translation>
    </message>
    <message>
        <source>back to run %1</source>
        <translation>回到运行 %1</translation>
    </message>
    <message>
        <source>%1 is not a saved run.</source>
        <translation>%1 不是运行记录。</translation>
    </message>
    <message>
        <source>%1 cannot be read.</source>
        <translation>无法读取 %1。</translation>
    </message>
    <message>
        <source>%1: the network is partitioned</source>
        <translation>%1：发生网络分区</translation>
    </message>
    <message>
        <source>The scenario reads files outside its folder, and a saved run or an export may hold their content: %1</source>
        <translation>此场景会读取自身文件夹之外的文件，保存的运行记录或导出结果可能包含这些文件的内容：%1</translation>
    </message>
    <message>
        <source>deadline</source>
        <translation>截止时间</translation>
    </message>
    <message>
        <source>This run misses the deadline by %1.</source>
        <translation>这次运行比截止时间晚 %1。</translation>
    </message>
    <message>
        <source>This run meets the deadline with %1 to spare.</source>
        <translation>这次运行比截止时间早 %1 完成。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s)</source>
        <translation>
            <numerusform>%Ln 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>Assumed: a cluster of %1. You can change it on the Build page.</source>
        <translation>假定集群有 %1。可在“搭建”中修改。</translation>
    </message>
    <message>
        <source>Assumed: a cluster of %1, with the network model %2. You can change both on the Build page.</source>
        <translation>假定集群有 %1，网络模型为 %2。两者都可在“搭建”中修改。</translation>
    </message>
    <message>
        <source>Not opened: %1. %2</source>
        <translation>未打开：%1。%2</translation>
    </message>
    <message>
        <source>Not opened: %1. A workload and a platform, or several runs of one job, can be opened together.</source>
        <translation>未打开：%1。可以同时打开一个工作负载和一个平台，或同一作业的多次运行。</translation>
    </message>
</context>
<context>
    <name>loom::StudyPage</name>
    <message>
        <source>This question has no answer.</source>
        <translation>这个问题没有答案。</translation>
    </message>
    <message>
        <source>Stopped.</source>
        <translation>已停止。</translation>
    </message>
    <message>
        <source>The chart shows the previous answer.</source>
        <translation>图中仍是上一次的结果。</translation>
    </message>
    <message>
        <source>This command asks the same question</source>
        <translation>这条命令问的是同一个问题</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
</context>
<context>
    <name>loom::SystemCurves</name>
    <message>
        <source>Curves of the system</source>
        <translation>系统曲线</translation>
    </message>
    <message>
        <source>Data rates by purpose, the system&apos;s gauges, and attempts by phase, over time</source>
        <translation>随时间变化的各用途数据速率、系统指标和各环节的尝试数</translation>
    </message>
    <message>
        <source>Curves</source>
        <translation>曲线</translation>
    </message>
    <message>
        <source>Choose the curves</source>
        <translation>选择曲线</translation>
    </message>
    <message>
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>From</source>
        <translation>起始</translation>
    </message>
    <message>
        <source>Default curves</source>
        <translation>默认曲线</translation>
    </message>
    <message>
        <source>Curves appear here when a system such as Spark runs the job.</source>
        <translation>由 Spark 等系统运行作业时，这里会显示曲线。</translation>
    </message>
</context>
<context>
    <name>loom::SystemFiguresPanel</name>
    <message>
        <source>Metrics appear here when a system such as Spark runs the job.</source>
        <translation>由 Spark 等系统运行作业时，这里会显示指标。</translation>
    </message>
    <message>
        <source>System metrics</source>
        <translation>系统指标</translation>
    </message>
</context>
<context>
    <name>loom::SystemTablesPanel</name>
    <message>
        <source>Table of the system</source>
        <translation>系统的表格</translation>
    </message>
    <message>
        <source>Which table</source>
        <translation>选择表格</translation>
    </message>
    <message>
        <source>Tables appear here when a system such as Spark runs the job.</source>
        <translation>由 Spark 等系统运行作业时，这里会显示表格。</translation>
    </message>
    <message>
        <source>Metrics and formulas</source>
        <translation>指标与公式</translation>
    </message>
</context>
<context>
    <name>loom::TablesPanel</name>
    <message>
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>Tasks</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>尝试</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Transfers</source>
        <translation>传输</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>工作负载</translation>
    </message>
    <message>
        <source>Additions</source>
        <translation>加入的任务</translation>
    </message>
    <message>
        <source>Who pays</source>
        <translation>费用分摊</translation>
    </message>
    <message>
        <source>Table of the run</source>
        <translation>运行的表格</translation>
    </message>
    <message>
        <source>Jobs</source>
        <translation>作业</translation>
    </message>
    <message>
        <source>Reading the run …</source>
        <translation>正在读取运行…</translation>
    </message>
    <message>
        <source>the first %1 rows</source>
        <translation>前 %1 行</translation>
    </message>
    <message numerus="yes">
        <source>%n row(s)</source>
        <translation>
            <numerusform>%n 行</numerusform>
        </translation>
    </message>
    <message>
        <source>grey: %1 not added yet at the cursor</source>
        <translation>灰色：光标处尚未加入的 %1 个任务</translation>
    </message>
    <message>
        <source>The tables appear once the run has ended.</source>
        <translation>运行结束后，表格显示在这里。</translation>
    </message>
</context>
<context>
    <name>loom::TaskSection</name>
    <message>
        <source>All nodes compared…</source>
        <translation>比较所有节点…</translation>
    </message>
    <message>
        <source>The nodes compared</source>
        <translation>参与比较的节点</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>A click or Enter moves the cursor to that moment</source>
        <translation>点击或按 Enter，把光标移到该时刻</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Mark</source>
        <translation>标记</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Runs the scenario under another scheduler and compares it with this run</source>
        <translation>用另一个调度器运行这个场景，并与本次运行对比</translation>
    </message>
    <message>
        <source>Asking the scheduler …</source>
        <translation>正在询问调度器…</translation>
    </message>
    <message>
        <source>The scheduler was not asked about this task in this run.</source>
        <translation>本次运行中，调度器没有为这个任务做过决定。</translation>
    </message>
    <message>
        <source>%1: you are here</source>
        <translation>%1（当前）</translation>
    </message>
    <message>
        <source>Recovery</source>
        <translation>故障恢复</translation>
    </message>
    <message>
        <source>Decision %1</source>
        <translation>第 %1 个决策</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1，%2 时</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Other scheduler</source>
        <translation>换个调度器</translation>
    </message>
    <message>
        <source>History: events %1 to %2 of %3</source>
        <translation>历史：第 %1 至 %2 个事件，共 %3 个</translation>
    </message>
    <message>
        <source>Speculative attempt</source>
        <translation>推测执行的尝试</translation>
    </message>
</context>
<context>
    <name>loom::TextPage</name>
    <message>
        <source>Go there</source>
        <translation>转到该处</translation>
    </message>
    <message>
        <source>Apply anyway</source>
        <translation>仍然应用</translation>
    </message>
    <message>
        <source>Discard what I typed</source>
        <translation>放弃输入的内容</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>“%1” is not in the text.</source>
        <translation>文本中没有“%1”。</translation>
    </message>
    <message>
        <source>Make a slider</source>
        <translation>做成滑块</translation>
    </message>
    <message>
        <source>That is too long for this editor. Save it as a file and open it.</source>
        <translation>内容太长，这个编辑器放不下。请存为文件再打开。</translation>
    </message>
    <message>
        <source>The scenario as JSON</source>
        <translation>场景的 JSON 文本</translation>
    </message>
    <message>
        <source>The scenario was changed elsewhere since you began to type. Both changes are kept; where they touch the same part, this text wins.</source>
        <translation>你开始输入之后，场景在别处也有修改。两边的修改都会保留；改到同一部分时，以这里的文本为准。</translation>
    </message>
    <message>
        <source>This scenario is too long to edit as text; this is its beginning. The other pages can edit it.</source>
        <translation>这个场景太长，无法按文本编辑，这里只显示开头。可以在其他页面编辑。</translation>
    </message>
    <message>
        <source>“not-shown” stands for a long list of tasks or nodes. It stays part of the scenario.</source>
        <translation>“not-shown”代表一个很长的任务或节点列表，它仍是场景的一部分。</translation>
    </message>
    <message>
        <source>Valid text is applied as you type. Right-click a number to make it a slider. Ctrl+Tab leaves the editor.</source>
        <translation>文本无误时会自动应用。右键单击一个数可以把它做成滑块。按 Ctrl+Tab 离开编辑器。</translation>
    </message>
    <message>
        <source>This text is not applied yet.</source>
        <translation>这段文本尚未应用。</translation>
    </message>
    <message>
        <source>text</source>
        <translation>修改文本</translation>
    </message>
    <message>
        <source>text, line %1</source>
        <translation>修改文本第 %1 行</translation>
    </message>
    <message>
        <source>Line %1, column %2: %3</source>
        <translation>第 %1 行第 %2 列：%3</translation>
    </message>
    <message>
        <source>Make a slider of “%1”</source>
        <translation>把“%1”做成滑块</translation>
    </message>
    <message>
        <source>Put the caret on a number first.</source>
        <translation>请先把光标放在一个数上。</translation>
    </message>
</context>
<context>
    <name>loom::ThroughputChart</name>
    <message>
        <source>Throughput (images per second)</source>
        <translation>吞吐量（图像/秒）</translation>
    </message>
    <message>
        <source>Throughput (tasks per second)</source>
        <translation>吞吐量（任务/秒）</translation>
    </message>
    <message>
        <source>This run</source>
        <translation>本次运行</translation>
    </message>
    <message>
        <source>Baseline</source>
        <translation>基线</translation>
    </message>
    <message>
        <source>A moving average over 5 % of the run. Each task counts evenly while it runs; failed attempts do not count.</source>
        <translation>滑动平均，窗口为运行时长的 5%。每个任务在其运行期间均匀计入，失败的尝试不计。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
</context>
<context>
    <name>loom::TimeCanvas</name>
    <message>
        <source>Rows</source>
        <translation>行</translation>
    </message>
    <message>
        <source>too many messages to draw each: zoom in</source>
        <translation>消息太多，无法逐条画出：请放大</translation>
    </message>
    <message>
        <source>rows are grouped: click a name to open it</source>
        <translation>各行已分组：点击名称可展开</translation>
    </message>
    <message>
        <source>too many repeats for arrows: zoom in, or select a task</source>
        <translation>重做太多，未画箭头：请放大，或选中一个任务</translation>
    </message>
    <message>
        <source>narrow bars are merged: zoom in</source>
        <translation>过窄的色块已合并：放大可看清</translation>
    </message>
    <message>
        <source>Rename the bookmark</source>
        <translation>重命名书签</translation>
    </message>
    <message>
        <source>Name of the bookmark at %1</source>
        <translation>%1 处书签的名称</translation>
    </message>
    <message>
        <source>Rename the bookmark…</source>
        <translation>重命名书签…</translation>
    </message>
    <message>
        <source>Remove the bookmark</source>
        <translation>删除书签</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>转到 %1</translation>
    </message>
    <message>
        <source>Totals from %1</source>
        <translation>从 %1 开始统计</translation>
    </message>
    <message>
        <source>Totals until %1</source>
        <translation>统计到 %1 为止</translation>
    </message>
    <message>
        <source>Zoom to the interval</source>
        <translation>放大到所选时段</translation>
    </message>
    <message>
        <source>Clear the interval</source>
        <translation>清除所选时段</translation>
    </message>
    <message>
        <source>Taller rows</source>
        <translation>增大行高</translation>
    </message>
    <message>
        <source>Show every row</source>
        <translation>显示每一行</translation>
    </message>
    <message>
        <source>Group the rows</source>
        <translation>分组显示各行</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Row</source>
        <translation>所在行</translation>
    </message>
    <message>
        <source>What</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Begin</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>End</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>row</source>
        <translation>行</translation>
    </message>
    <message>
        <source>Bookmark</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>Shorter rows</source>
        <translation>减小行高</translation>
    </message>
</context>
<context>
    <name>loom::TimelineView</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
</context>
<context>
    <name>loom::ToolPalette</name>
    <message>
        <source>Draw</source>
        <translation>绘制</translation>
    </message>
    <message>
        <source>Start from</source>
        <translation>从模板开始</translation>
    </message>
</context>
<context>
    <name>loom::TopRow</name>
    <message>
        <source>Search or run a command</source>
        <translation>搜索或执行命令</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>页面</translation>
    </message>
</context>
<context>
    <name>loom::TournamentForm</name>
    <message>
        <source>Schedulers</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>Workflows</source>
        <translation>工作流</translation>
    </message>
    <message>
        <source>Clusters</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>添加</translation>
    </message>
    <message>
        <source>Seeds</source>
        <translation>种子数</translation>
    </message>
    <message>
        <source>First seed</source>
        <translation>起始种子</translation>
    </message>
    <message>
        <source>Choose at least two schedulers.</source>
        <translation>请至少选择两个调度器。</translation>
    </message>
    <message>
        <source>Choose a workflow.</source>
        <translation>请选择工作流。</translation>
    </message>
    <message>
        <source>Choose a cluster.</source>
        <translation>请选择集群。</translation>
    </message>
    <message>
        <source>the open scenario</source>
        <translation>当前场景</translation>
    </message>
    <message>
        <source>Lua scripts…</source>
        <translation>Lua 脚本…</translation>
    </message>
    <message>
        <source>Files…</source>
        <translation>文件…</translation>
    </message>
    <message>
        <source>With parameters…</source>
        <translation>带参数添加…</translation>
    </message>
    <message>
        <source>Stock platforms</source>
        <translation>内置平台</translation>
    </message>
    <message>
        <source>All of these</source>
        <translation>以上全部</translation>
    </message>
    <message>
        <source>Names with parameters, separated by commas as on the command line:</source>
        <translation>带参数的名称，写法同命令行，用英文逗号分隔：</translation>
    </message>
    <message>
        <source>%1 runs, on all cores.</source>
        <translation>共 %1 次运行，使用全部核心。</translation>
    </message>
    <message>
        <source>Scripts (*.lua *.py)</source>
        <translation>脚本 (*.lua *.py)</translation>
    </message>
</context>
<context>
    <name>loom::TournamentPage</name>
    <message>
        <source>Find the best scheduler</source>
        <translation>找出最佳调度器</translation>
    </message>
    <message>
        <source>Save the tournament as…</source>
        <translation>将比赛另存为…</translation>
    </message>
    <message>
        <source>Copy the citation</source>
        <translation>复制引用信息</translation>
    </message>
    <message>
        <source>Earlier</source>
        <translation>以往的比赛</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Run it again</source>
        <translation>重新运行</translation>
    </message>
    <message>
        <source>Update the file</source>
        <translation>更新该文件</translation>
    </message>
    <message>
        <source>Show that case</source>
        <translation>查看该算例</translation>
    </message>
    <message>
        <source>Watch one of its runs</source>
        <translation>观看其中一次运行</translation>
    </message>
    <message>
        <source>Ranks</source>
        <translation>名次</translation>
    </message>
    <message>
        <source>All runs</source>
        <translation>全部运行</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
    <message>
        <source>Save the tournament</source>
        <translation>保存比赛</translation>
    </message>
    <message>
        <source>Tournament (*.json)</source>
        <translation>比赛 (*.json)</translation>
    </message>
    <message>
        <source>each scheduler&apos;s rank with its interval appears here</source>
        <translation>这里将显示各调度器的名次及其区间</translation>
    </message>
    <message>
        <source>Who wins where</source>
        <translation>谁在哪里胜出</translation>
    </message>
    <message>
        <source>a row for each workflow and cluster; every cell opens as a run</source>
        <translation>每种工作流与集群的组合占一行；每一格都能打开观看</translation>
    </message>
    <message>
        <source>The tournament is not saved.</source>
        <translation>比赛未保存。</translation>
    </message>
    <message>
        <source>Kept under Earlier for at least 30 days.</source>
        <translation>在“以往的比赛”中至少保留 30 天。</translation>
    </message>
    <message>
        <source>Saved in %1.</source>
        <translation>已保存到 %1。</translation>
    </message>
    <message>
        <source>That did not work.</source>
        <translation>操作没有成功。</translation>
    </message>
    <message>
        <source>Out of date: %1 has changed or is missing.</source>
        <translation>结果已过时：%1 已改动或不存在。</translation>
    </message>
    <message>
        <source>%1 still holds the former result.</source>
        <translation>%1 中仍是先前的结果。</translation>
    </message>
    <message>
        <source>Which scheduler is best here?</source>
        <translation>这里哪个调度器最好？</translation>
    </message>
    <message>
        <source>Reading the inputs…</source>
        <translation>正在读取输入…</translation>
    </message>
    <message>
        <source>Every chosen scheduler runs every workflow on every cluster, under the same seeds.</source>
        <translation>所选的每个调度器都用相同的随机种子，在每个集群上运行每个工作流。</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Out of date: the choices have changed since this tournament ran.</source>
        <translation>已过时：这场比赛运行之后，选项已经改变。</translation>
    </message>
    <message>
        <source>A tournament is among schedulers: they run the job as plain tasks, without the system %1. The page Compare ranks the systems.</source>
        <translation>比赛在调度器之间进行：它们把作业当作普通任务运行，不使用系统 %1。各系统可在“比较”页排名。</translation>
    </message>
</context>
<context>
    <name>loom::TournamentStudy</name>
    <message>
        <source>The tournament is not saved: %1</source>
        <translation>比赛未保存：%1</translation>
    </message>
    <message>
        <source>another program has changed it; save the tournament under a name of your choice</source>
        <translation>该文件已被其他程序修改；请自选文件名另存比赛</translation>
    </message>
    <message>
        <source>%1, seed %2</source>
        <translation>%1，种子 %2</translation>
    </message>
</context>
<context>
    <name>loom::TrainingPage</name>
    <message>
        <source>another</source>
        <translation>其他</translation>
    </message>
    <message>
        <source>What is trained</source>
        <translation>训练什么</translation>
    </message>
    <message>
        <source>Model</source>
        <translation>模型</translation>
    </message>
    <message>
        <source>such as 70B</source>
        <translation>例如 70B</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>词元数</translation>
    </message>
    <message>
        <source>such as 15T</source>
        <translation>例如 15T</translation>
    </message>
    <message>
        <source>GPU</source>
        <translation>GPU</translation>
    </message>
    <message>
        <source>Price of a GPU-hour</source>
        <translation>每 GPU 小时的价格</translation>
    </message>
    <message>
        <source>Goal</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>Done within</source>
        <translation>完成时限</translation>
    </message>
    <message>
        <source>any time</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Budget</source>
        <translation>预算</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>GPUs</source>
        <translation>GPU 数</translation>
    </message>
    <message>
        <source>as many as needed</source>
        <translation>按需</translation>
    </message>
    <message>
        <source>Failures</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>A restart takes</source>
        <translation>重启用时</translation>
    </message>
    <message>
        <source>A repair takes</source>
        <translation>修复用时</translation>
    </message>
    <message>
        <source>Spare servers</source>
        <translation>备用服务器</translation>
    </message>
    <message>
        <source>as needed</source>
        <translation>按需</translation>
    </message>
    <message>
        <source>Sizes of the cluster</source>
        <translation>集群规模</translation>
    </message>
    <message>
        <source>What would change the answer most?</source>
        <translation>哪些假设最影响答案？</translation>
    </message>
    <message>
        <source>Searching for the best parallelism…</source>
        <translation>正在寻找最佳并行方式…</translation>
    </message>
    <message>
        <source>Interruptions per
1000 server-days</source>
        <translation>每千服务器·天的中断数</translation>
    </message>
    <message>
        <source>A checkpoint blocks for</source>
        <translation>检查点阻塞时间</translation>
    </message>
    <message>
        <source>computed by formulas; the inputs are saved with the scenario</source>
        <translation>由公式算出；输入随场景保存</translation>
    </message>
    <message>
        <source>computed by formulas; independent of the open scenario</source>
        <translation>由公式算出；与打开的场景无关</translation>
    </message>
    <message>
        <source>not given</source>
        <translation>未给出</translation>
    </message>
    <message>
        <source>Parameters</source>
        <translation>参数量</translation>
    </message>
    <message>
        <source>Do %1 {gpu} train {model} on {tokens} tokens within {deadline} if a GPU-hour costs {price}?</source>
        <translation>每 GPU 每小时 {price}，%1 块 {gpu} 能否在 {deadline} 之内用 {tokens} 个词元训练 {model}？</translation>
    </message>
    <message>
        <source>How many {gpu} train {model} on {tokens} tokens within {deadline} if a GPU-hour costs {price}?</source>
        <translation>每 GPU 每小时 {price}，需要多少块 {gpu} 才能在 {deadline} 之内用 {tokens} 个词元训练 {model}？</translation>
    </message>
</context>
<context>
    <name>loom::TrainingPlanStudy</name>
    <message numerus="yes">
        <source>%Ln GPU(s)</source>
        <translation>
            <numerusform>%Ln 个 GPU</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>loom::TransferEffect</name>
    <message>
        <source>Mean time of a transfer</source>
        <translation>每次传输的平均用时</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>before</source>
        <translation>之前</translation>
    </message>
    <message>
        <source>The most loaded link is %1: what it carried takes %2 at its full bandwidth.</source>
        <translation>负载最重的链路是 %1：经过它的数据按满带宽传输需要 %2。</translation>
    </message>
</context>
<context>
    <name>loom::TwinWindow</name>
    <message>
        <source>Save as CSV…</source>
        <translation>保存为 CSV…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>已保存 %1。</translation>
    </message>
    <message>
        <source>Save as CSV</source>
        <translation>保存为 CSV</translation>
    </message>
    <message>
        <source>The table is changing. It is saved once the run is paused.</source>
        <translation>表格还在变化，暂停运行后即可保存。</translation>
    </message>
    <message>
        <source>Writing %1 …</source>
        <translation>正在写入 %1…</translation>
    </message>
</context>
<context>
    <name>loom::VariantsDialog</name>
    <message>
        <source>Each student gets new problems of the chosen kinds, with other numbers. Your own script is not used.</source>
        <translation>每名学生都会得到所选类别的新题目，数字各不相同。不会用到你自己的脚本。</translation>
    </message>
    <message>
        <source>Variants for a class</source>
        <translation>为全班生成变式</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Write the sheets</source>
        <translation>生成习题</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>选择文件夹…</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>题目</translation>
    </message>
    <message>
        <source>Students: their number,
or a name in each line</source>
        <translation>学生：人数，
或每行一个姓名</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>Choose at least one kind of problem.</source>
        <translation>请至少选择一类题目。</translation>
    </message>
    <message>
        <source>The seed must be a whole number.</source>
        <translation>种子必须是整数。</translation>
    </message>
    <message>
        <source>Writing the sheets…</source>
        <translation>正在生成习题…</translation>
    </message>
    <message>
        <source>The sheets are in %1. Their solutions are in %2; keep that folder from the students.</source>
        <translation>习题在 %1 中，解答在 %2 中；不要让学生看到解答文件夹。</translation>
    </message>
</context>
<context>
    <name>loom::WaitSection</name>
    <message>
        <source>Zoom to it</source>
        <translation>放大此作业</translation>
    </message>
    <message>
        <source>Shows the time from its submission to its end</source>
        <translation>显示从它提交到结束的时段</translation>
    </message>
    <message>
        <source>Asking the scheduler …</source>
        <translation>正在询问调度器…</translation>
    </message>
    <message>
        <source>Select %1</source>
        <translation>选中 %1</translation>
    </message>
</context>
<context>
    <name>loom::WaitsPanel</name>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>GPU type</source>
        <translation>GPU 型号</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>QOS</source>
        <translation>QOS</translation>
    </message>
    <message>
        <source>Job size</source>
        <translation>作业规模</translation>
    </message>
    <message>
        <source>Recorded waiting by cause</source>
        <translation>记录的等待（按原因）</translation>
    </message>
    <message>
        <source>Predicted waits by group</source>
        <translation>各组的预测等待时间</translation>
    </message>
    <message>
        <source>Mean wait by cause</source>
        <translation>平均等待时间（按原因）</translation>
    </message>
    <message>
        <source>The recorded mean wait of each group of jobs as a stacked bar</source>
        <translation>以堆叠条形图显示各组作业记录的平均等待时间</translation>
    </message>
    <message>
        <source>Open a job log with recorded waits to see why its jobs waited.</source>
        <translation>打开记录了等待时间的作业日志，即可查看作业为何等待。</translation>
    </message>
</context>
<context>
    <name>loom::WatchCommands</name>
    <message>
        <source>&amp;Fit everything</source>
        <translation>显示全部(&amp;F)</translation>
    </message>
    <message>
        <source>Select the &amp;busiest link</source>
        <translation>选中最繁忙的链路(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Critical path</source>
        <translation>关键路径(&amp;C)</translation>
    </message>
    <message>
        <source>Re&amp;corded run</source>
        <translation>实际运行记录(&amp;C)</translation>
    </message>
    <message>
        <source>Colour tasks b&amp;y</source>
        <translation>任务着色依据(&amp;Y)</translation>
    </message>
    <message>
        <source>&amp;State</source>
        <translation>状态(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Kind of task</source>
        <translation>任务类别(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Node it runs on</source>
        <translation>所在节点(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Workload</source>
        <translation>工作负载(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Queue</source>
        <translation>队列(&amp;Q)</translation>
    </message>
    <message>
        <source>W&amp;ait</source>
        <translation>等待时间(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Play or pause</source>
        <translation>播放或暂停(&amp;P)</translation>
    </message>
    <message>
        <source>S&amp;lower</source>
        <translation>减速(&amp;L)</translation>
    </message>
    <message>
        <source>Fas&amp;ter</source>
        <translation>加速(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>跳转(&amp;G)</translation>
    </message>
    <message>
        <source>Set or remove a &amp;bookmark</source>
        <translation>添加或删除书签(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Crash the selected node here</source>
        <translation>在此使所选节点崩溃(&amp;C)</translation>
    </message>
    <message>
        <source>Break a node, a rack, a link or a task…</source>
        <translation>使节点、机架、链路或任务发生故障…</translation>
    </message>
    <message>
        <source>Move the last crash to the cursor</source>
        <translation>把最后一次崩溃移到光标处</translation>
    </message>
    <message>
        <source>C&amp;ompare</source>
        <translation>对比(&amp;O)</translation>
    </message>
    <message>
        <source>C&amp;ancel</source>
        <translation>取消(&amp;A)</translation>
    </message>
    <message>
        <source>To the &amp;start</source>
        <translation>到开头(&amp;S)</translation>
    </message>
    <message>
        <source>To the &amp;end</source>
        <translation>到结尾(&amp;E)</translation>
    </message>
    <message>
        <source>To a &amp;time</source>
        <translation>到指定时刻(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Link the panes</source>
        <translation>联动窗格(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Worst instance for a scheduler…</source>
        <translation>让调度器表现最差的算例(&amp;W)…</translation>
    </message>
    <message>
        <source>Select a node or a link first, or a task that is placed on a node.</source>
        <translation>请先选中节点、链路，或已分配到节点的任务。</translation>
    </message>
    <message>
        <source>The workload file contains no recorded run.</source>
        <translation>工作负载文件中没有实际运行记录。</translation>
    </message>
    <message>
        <source>&amp;Name this run…</source>
        <translation>命名当前运行(&amp;N)…</translation>
    </message>
    <message>
        <source>P&amp;in this run</source>
        <translation>固定当前运行(&amp;I)</translation>
    </message>
    <message>
        <source>Run on &amp;real threads</source>
        <translation>用真实线程运行(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Previous event</source>
        <translation>上一个事件(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Next event</source>
        <translation>下一个事件(&amp;N)</translation>
    </message>
    <message>
        <source>Previous decision</source>
        <translation>上一个决策</translation>
    </message>
    <message>
        <source>Next decision</source>
        <translation>下一个决策</translation>
    </message>
    <message>
        <source>Previous failure</source>
        <translation>上一个故障</translation>
    </message>
    <message>
        <source>Next failure</source>
        <translation>下一个故障</translation>
    </message>
    <message>
        <source>Previous message</source>
        <translation>上一条消息</translation>
    </message>
    <message>
        <source>Next message</source>
        <translation>下一条消息</translation>
    </message>
    <message>
        <source>Previous state change</source>
        <translation>上一次状态变化</translation>
    </message>
    <message>
        <source>Next state change</source>
        <translation>下一次状态变化</translation>
    </message>
    <message>
        <source>Previous bookmark</source>
        <translation>上一个书签</translation>
    </message>
    <message>
        <source>Next bookmark</source>
        <translation>下一个书签</translation>
    </message>
    <message>
        <source>Add a node</source>
        <translation>添加一个节点</translation>
    </message>
    <message>
        <source>Add a node to each rack</source>
        <translation>每个机架增加一个节点</translation>
    </message>
    <message>
        <source>Remove a node</source>
        <translation>减少一个节点</translation>
    </message>
    <message>
        <source>Remove a node from each rack</source>
        <translation>每个机架减少一个节点</translation>
    </message>
    <message>
        <source>&amp;Next reason for the difference</source>
        <translation>差距的下一个原因(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Previous reason for the difference</source>
        <translation>差距的上一个原因(&amp;P)</translation>
    </message>
</context>
<context>
    <name>loom::WatchPage</name>
    <message>
        <source>Network</source>
        <translation>网络</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>调度器</translation>
    </message>
    <message>
        <source>Break…</source>
        <translation>制造故障…</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Save as a new scenario</source>
        <translation>另存为新场景</translation>
    </message>
    <message>
        <source>No task data is being transferred at this moment.</source>
        <translation>此刻没有任务的数据在传输。</translation>
    </message>
    <message>
        <source>Lesson 1 explains rounds</source>
        <translation>第 1 课讲解轮数</translation>
    </message>
    <message>
        <source>Baseline…</source>
        <translation>基线…</translation>
    </message>
    <message>
        <source>this run</source>
        <translation>本次运行</translation>
    </message>
    <message>
        <source>the baseline</source>
        <translation>基线</translation>
    </message>
</context>
<context>
    <name>loom::WhatIfPanel</name>
    <message>
        <source>Mean wait %1, 95th percentile %2</source>
        <translation>平均等待 %1，第 95 百分位 %2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Against run %1: mean wait %2, 95th percentile %3</source>
        <translation>与运行 %1 相比：平均等待 %2，第 95 百分位 %3</translation>
    </message>
    <message>
        <source>Workflow…</source>
        <translation>工作流…</translation>
    </message>
    <message>
        <source>System…</source>
        <translation>系统…</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>重置</translation>
    </message>
    <message>
        <source>Add a slider for a parameter of the system</source>
        <translation>为系统的参数添加滑块</translation>
    </message>
    <message>
        <source>Put every slider back to where it began</source>
        <translation>让所有滑块回到起始位置</translation>
    </message>
    <message>
        <source>sliders reset</source>
        <translation>重置滑块</translation>
    </message>
    <message>
        <source>Add a slider</source>
        <translation>添加滑块</translation>
    </message>
    <message>
        <source>Add a slider: search any number</source>
        <translation>添加滑块：搜索场景里的任意数值</translation>
    </message>
    <message>
        <source>Add a slider for a parameter of the workflow</source>
        <translation>为工作流的参数添加滑块</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>Removes the slider; the number stays as it is</source>
        <translation>移除滑块，数值保持不变</translation>
    </message>
    <message>
        <source>▲ best: %1</source>
        <translation>▲ 最佳：%1</translation>
    </message>
    <message>
        <source>This cannot run: %1</source>
        <translation>无法运行：%1</translation>
    </message>
    <message>
        <source>The run stops before all tasks are done.</source>
        <translation>任务还没有全部完成，运行就停止了。</translation>
    </message>
    <message>
        <source>Makespan %1</source>
        <translation>完工时间 %1</translation>
    </message>
    <message>
        <source>Makespan %1, %2 against run %3 (%4)</source>
        <translation>完工时间 %1，与运行 %3（%4）相比 %2</translation>
    </message>
    <message>
        <source>No parameter has that name.</source>
        <translation>没有这个名称的参数。</translation>
    </message>
    <message>
        <source>question.slider: the scenario has no number called %1.</source>
        <translation>question.slider：场景中没有名为 %1 的数值。</translation>
    </message>
    <message>
        <source>%1; the log records %2 and %3</source>
        <translation>%1；日志记录的分别是 %2 和 %3</translation>
    </message>
</context>
<context>
    <name>loom::WindowMenus</name>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>运行(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Lesson</source>
        <translation>课程(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>打开(&amp;O)…</translation>
    </message>
    <message>
        <source>Open &amp;platform…</source>
        <translation>打开平台(&amp;P)…</translation>
    </message>
    <message>
        <source>Open &amp;lesson…</source>
        <translation>打开课程(&amp;L)…</translation>
    </message>
    <message>
        <source>Open &amp;recent</source>
        <translation>最近打开(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Examples</source>
        <translation>示例(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Import report…</source>
        <translation>导入报告(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Save scenario</source>
        <translation>保存场景(&amp;S)</translation>
    </message>
    <message>
        <source>Save scenario &amp;as…</source>
        <translation>场景另存为(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>导出(&amp;E)…</translation>
    </message>
    <message>
        <source>Copy the &amp;figure</source>
        <translation>复制插图(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Find a command, task or node…</source>
        <translation>查找命令、任务或节点(&amp;F)…</translation>
    </message>
    <message>
        <source>&amp;Next seed</source>
        <translation>下一个种子(&amp;N)</translation>
    </message>
    <message>
        <source>In %1</source>
        <translation>“%1”中的视图</translation>
    </message>
    <message>
        <source>Next &amp;pane</source>
        <translation>下一个窗格(&amp;P)</translation>
    </message>
    <message>
        <source>Previous p&amp;ane</source>
        <translation>上一个窗格(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Reset layout</source>
        <translation>重置布局(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Write your own scheduler…</source>
        <translation>编写自己的调度器(&amp;W)…</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>键盘快捷键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;About Clusterloom</source>
        <translation>关于 Clusterloom(&amp;A)</translation>
    </message>
    <message>
        <source>Restore &amp;unsaved work…</source>
        <translation>恢复未保存的工作(&amp;U)…</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>手册(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Help on this view</source>
        <translation>当前视图的帮助(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;New scenario</source>
        <translation>新建场景(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Paste tasks or nodes</source>
        <translation>粘贴任务或节点(&amp;P)</translation>
    </message>
</context>
<context>
    <name>loom::WorkflowDraft</name>
    <message>
        <source>A direct edit turns this job into plain tasks, which only schedulers, Dask and Ray can run.</source>
        <translation>直接编辑会把这个作业变成普通任务，此后只有调度器、Dask 和 Ray 能运行它。</translation>
    </message>
    <message>
        <source>Once the imported workflow is edited directly, it is no longer compared with its recorded run.</source>
        <translation>直接编辑导入的工作流之后，就不再与它的实际运行记录对比。</translation>
    </message>
    <message>
        <source>from level %1</source>
        <translation>第 %1 层起</translation>
    </message>
    <message numerus="yes">
        <source>%Ln task(s)</source>
        <translation>
            <numerusform>%Ln 个任务</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln edge(s)</source>
        <translation>
            <numerusform>%Ln 条边</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>no cycle; the longest chain has %n task(s)</source>
        <translation>
            <numerusform>无环；最长的链有 %n 个任务</numerusform>
        </translation>
    </message>
    <message>
        <source>Work</source>
        <translation>计算量</translation>
    </message>
    <message>
        <source>Sum of mean runtimes</source>
        <translation>平均运行时间之和</translation>
    </message>
    <message>
        <source>Inputs</source>
        <translation>输入</translation>
    </message>
    <message>
        <source>Written by tasks</source>
        <translation>任务写出的数据</translation>
    </message>
    <message>
        <source>Mean runtime</source>
        <translation>平均运行时间</translation>
    </message>
    <message>
        <source>On %1</source>
        <translation>在 %1 上</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类别</translation>
    </message>
    <message>
        <source>by name</source>
        <translation>按名称</translation>
    </message>
    <message>
        <source>Cores</source>
        <translation>核心</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>内存</translation>
    </message>
    <message>
        <source>not stated</source>
        <translation>未指定</translation>
    </message>
    <message>
        <source>Not before</source>
        <translation>释放时间</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Tasks are grouped by level and kind; all are in the table.</source>
        <translation>任务已按层和类别分组，全部任务见表格。</translation>
    </message>
    <message>
        <source>Each column groups %1 levels, without the edges among them; all tasks are in the table.</source>
        <translation>每列折叠了 %1 层，列内的边未画出；全部任务见表格。</translation>
    </message>
    <message>
        <source>On the fastest core</source>
        <translation>最快核心上的耗时</translation>
    </message>
</context>
<context>
    <name>loom::WorkflowPage</name>
    <message>
        <source>Select</source>
        <translation>选择</translation>
    </message>
    <message>
        <source>Task</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>Edge</source>
        <translation>边</translation>
    </message>
    <message>
        <source>Chain</source>
        <translation>任务链</translation>
    </message>
    <message>
        <source>Fork and join</source>
        <translation>分叉-汇合</translation>
    </message>
    <message>
        <source>Map and reduce</source>
        <translation>Map 与 Reduce</translation>
    </message>
    <message>
        <source>Random layers</source>
        <translation>随机分层图</translation>
    </message>
    <message>
        <source>Montage</source>
        <translation>Montage 拼图</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>工作负载</translation>
    </message>
    <message>
        <source>Sort (a dataflow)</source>
        <translation>排序（数据流）</translation>
    </message>
    <message>
        <source>Word count (a dataflow)</source>
        <translation>词频统计（数据流）</translation>
    </message>
    <message>
        <source>Join (a dataflow)</source>
        <translation>连接（数据流）</translation>
    </message>
    <message>
        <source>Iterations on cached data (a dataflow)</source>
        <translation>在缓存数据上迭代（数据流）</translation>
    </message>
    <message>
        <source>PageRank (a vertex job)</source>
        <translation>PageRank（顶点作业）</translation>
    </message>
    <message>
        <source>Breadth-first search (a vertex job)</source>
        <translation>广度优先搜索（顶点作业）</translation>
    </message>
    <message>
        <source>Template</source>
        <translation>模板</translation>
    </message>
    <message>
        <source>workflow %1</source>
        <translation>工作流 %1</translation>
    </message>
    <message>
        <source>add a task</source>
        <translation>添加任务</translation>
    </message>
    <message>
        <source>connect %1 to %2</source>
        <translation>连接 %1 与 %2</translation>
    </message>
    <message>
        <source>add a task after %1</source>
        <translation>为 %1 添加后继</translation>
    </message>
    <message>
        <source>A collective (MPI)</source>
        <translation>一次集合通信（MPI）</translation>
    </message>
    <message>
        <source>Training of a transformer</source>
        <translation>训练 Transformer</translation>
    </message>
    <message>
        <source>Data-parallel training</source>
        <translation>数据并行训练</translation>
    </message>
    <message>
        <source>program of the ranks</source>
        <translation>进程的程序</translation>
    </message>
    <message>
        <source>Items for people to label</source>
        <translation>由人标注的题目</translation>
    </message>
    <message>
        <source>Digits for a model and people</source>
        <translation>由模型和人共同识别的数字</translation>
    </message>
    <message>
        <source>Double-click empty space: a task. Drag from a task&apos;s border to another: an edge; to empty space: a task that waits for it.</source>
        <translation>双击空白处：添加任务。从任务的边框拖到另一个任务：添加边；拖到空白处：添加等待它的任务。</translation>
    </message>
    <message>
        <source>Tidy up</source>
        <translation>自动排列</translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>移动 %1</translation>
    </message>
    <message>
        <source>tidy up</source>
        <translation>自动排列</translation>
    </message>
</context>
</TS>
