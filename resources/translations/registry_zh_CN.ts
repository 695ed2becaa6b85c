<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
    <context>
        <name>import</name>
        <message>
            <source>%1 lines are taken for totals, not tasks</source>
            <translation>%1 行按合计行处理，不算任务</translation>
        </message>
        <message>
            <source>line %1 counts as a task; if it is a total, call it %2</source>
            <translation>第 %1 行按任务处理；如果它是合计行，请命名为 %2</translation>
        </message>
        <message>
            <source>only the sheet %1 is read; left out with their tasks: %2</source>
            <translation>只读取工作表 %1；以下工作表及其任务未读取：%2</translation>
        </message>
        <message>
            <source>this version reads the run's input files differently than the one that saved it: the run is shown as it was; run again from its file, it gives what this version reads</source>
            <translation>本版本对该运行的输入文件的读法与保存它的版本不同：运行按原样显示；从其文件重新运行时，采用本版本的读法</translation>
        </message>
        <message>
            <source>this version reads the run's input files differently than the one that saved it: the run is shown as it was; of its dependencies only those are known that its records tell; run again from its file, it gives what this version reads</source>
            <translation>本版本对该运行的输入文件的读法与保存它的版本不同：运行按原样显示；依赖关系只有其记录能说明的那些；从其文件重新运行时，采用本版本的读法</translation>
        </message>
        <message>
            <source>%1 task has no runtime and counts as %2</source>
            <translation>%1 个任务没有运行时间，按 %2 计</translation>
        </message>
        <message>
            <source>%1 tasks have no runtime and count as %2</source>
            <translation>%1 个任务没有运行时间，按 %2 计</translation>
        </message>
        <message>
            <source>%1 task has no runtime and counts as the mean of the known ones</source>
            <translation>%1 个任务没有运行时间，按已知值的平均值计</translation>
        </message>
        <message>
            <source>%1 tasks have no runtime and count as the mean of the known ones</source>
            <translation>%1 个任务没有运行时间，按已知值的平均值计</translation>
        </message>
        <message>
            <source>%1 task has no runtime and counts as the median of the known ones</source>
            <translation>%1 个任务没有运行时间，按已知值的中位数计</translation>
        </message>
        <message>
            <source>%1 tasks have no runtime and count as the median of the known ones</source>
            <translation>%1 个任务没有运行时间，按已知值的中位数计</translation>
        </message>
        <message>
            <source>no task states its cores; each takes %1 core</source>
            <translation>没有任务写明核心数；每个占用 %1 个核心</translation>
        </message>
        <message>
            <source>%1 task states no cores and takes %2 core</source>
            <translation>%1 个任务没有写明核心数，每个占用 %2 个核心</translation>
        </message>
        <message>
            <source>%1 tasks state no cores and take %2 core</source>
            <translation>%1 个任务没有写明核心数，每个占用 %2 个核心</translation>
        </message>
        <message>
            <source>%1 task states no cores and takes %2 cores</source>
            <translation>%1 个任务没有写明核心数，每个占用 %2 个核心</translation>
        </message>
        <message>
            <source>%1 tasks state no cores and take %2 cores</source>
            <translation>%1 个任务没有写明核心数，每个占用 %2 个核心</translation>
        </message>
        <message>
            <source>%1 file is listed with two sizes; the larger one counts</source>
            <translation>%1 个文件列出了两个大小，以较大者为准</translation>
        </message>
        <message>
            <source>%1 files are listed with two sizes; the larger one counts</source>
            <translation>%1 个文件列出了两个大小，以较大者为准</translation>
        </message>
        <message>
            <source>%1 file has no size and counts as %2</source>
            <translation>%1 个文件没有大小，按 %2 计</translation>
        </message>
        <message>
            <source>%1 files have no size and count as %2</source>
            <translation>%1 个文件没有大小，按 %2 计</translation>
        </message>
        <message>
            <source>%1 file is written by more than one task; the first one's output is moved</source>
            <translation>%1 个文件由多个任务写出；传输的是第一个任务的输出</translation>
        </message>
        <message>
            <source>%1 files are written by more than one task; the first one's output is moved</source>
            <translation>%1 个文件由多个任务写出；传输的是第一个任务的输出</translation>
        </message>
        <message>
            <source>declares %1 tasks, which agrees</source>
            <translation>声明有 %1 个任务，与内容相符</translation>
        </message>
        <message>
            <source>declares %1 tasks but holds %2, which counts</source>
            <translation>声明有 %1 个任务，实际有 %2 个，以实际为准</translation>
        </message>
        <message>
            <source>declares %1 dependencies, which agrees</source>
            <translation>声明有 %1 个依赖，与内容相符</translation>
        </message>
        <message>
            <source>declares %1 dependencies but holds %2, which counts</source>
            <translation>声明有 %1 个依赖，实际有 %2 个，以实际为准</translation>
        </message>
        <message>
            <source>declares %1 of critical path, which agrees</source>
            <translation>声明关键路径长 %1，与内容相符</translation>
        </message>
        <message>
            <source>declares %1 of critical path but holds %2, which counts</source>
            <translation>声明关键路径长 %1，实际为 %2 秒，以实际为准</translation>
        </message>
        <message>
            <source>schemaVersion is missing; read as %1</source>
            <translation>缺少 schemaVersion；按 %1 读取</translation>
        </message>
        <message>
            <source>%1 job waits for one that the file does not have, and waits for none</source>
            <translation>%1 个作业等待文件中没有的作业，现不等待任何作业</translation>
        </message>
        <message>
            <source>%1 jobs wait for ones that the file does not have, and wait for none</source>
            <translation>%1 个作业等待文件中没有的作业，现不等待任何作业</translation>
        </message>
        <message>
            <source>no job states how long it waited: the submission times are the recorded starts</source>
            <translation>没有作业写明等待了多久：以提交时间为记录的开始时间</translation>
        </message>
        <message>
            <source>%1 line has fewer than %2 fields and is ignored</source>
            <translation>%1 行少于 %2 个字段，已忽略</translation>
        </message>
        <message>
            <source>%1 lines have fewer than %2 fields and are ignored</source>
            <translation>%1 行少于 %2 个字段，已忽略</translation>
        </message>
        <message>
            <source>%1 line has more than %2 fields; those behind are ignored</source>
            <translation>%1 行多于 %2 个字段，多出的已忽略</translation>
        </message>
        <message>
            <source>%1 lines have more than %2 fields; those behind are ignored</source>
            <translation>%1 行多于 %2 个字段，多出的已忽略</translation>
        </message>
        <message>
            <source>%1 job has neither run time nor requested time and is ignored</source>
            <translation>%1 个作业既无运行时间也无申请时间，已忽略</translation>
        </message>
        <message>
            <source>%1 jobs have neither run time nor requested time and are ignored</source>
            <translation>%1 个作业既无运行时间也无申请时间，已忽略</translation>
        </message>
        <message>
            <source>%1 job has no run time; its requested time counts, an upper bound</source>
            <translation>%1 个作业没有运行时间；以申请时间（上界）计</translation>
        </message>
        <message>
            <source>%1 jobs have no run time; their requested times count, upper bounds</source>
            <translation>%1 个作业没有运行时间；以申请时间（上界）计</translation>
        </message>
        <message>
            <source>%1 job states no allocated processors; the requested ones count</source>
            <translation>%1 个作业没有写明分配的处理器；以申请的计</translation>
        </message>
        <message>
            <source>%1 jobs state no allocated processors; the requested ones count</source>
            <translation>%1 个作业没有写明分配的处理器；以申请的计</translation>
        </message>
        <message>
            <source>%1 negative number other than %2 counts as unknown</source>
            <translation>%1 个 %2 以外的负数按未知计</translation>
        </message>
        <message>
            <source>%1 negative numbers other than %2 count as unknown</source>
            <translation>%1 个 %2 以外的负数按未知计</translation>
        </message>
        <message>
            <source>%1 job id is used again; the job is kept under another name</source>
            <translation>%1 个作业编号重复使用；作业以另外的名字保留</translation>
        </message>
        <message>
            <source>%1 job ids are used again; the jobs are kept under other names</source>
            <translation>%1 个作业编号重复使用；作业以另外的名字保留</translation>
        </message>
        <message>
            <source>declares %1 tasks besides two dummies, which agrees</source>
            <translation>声明有 %1 个任务，另有两个虚任务，与内容相符</translation>
        </message>
        <message>
            <source>the column of deadlines is not used</source>
            <translation>截止时间一列未使用</translation>
        </message>
        <message>
            <source>times are abstract and count as seconds; edges carry no data</source>
            <translation>时间没有单位，按秒计；边不携带数据</translation>
        </message>
        <message>
            <source>times are abstract and count as seconds</source>
            <translation>时间没有单位，按秒计</translation>
        </message>
        <message>
            <source>communication costs are abstract and count as bytes</source>
            <translation>通信代价没有单位，按字节计</translation>
        </message>
        <message>
            <source>%1 line is a part of a job that was stopped and resumed, which counts once</source>
            <translation>%1 行是中断后又继续的作业的一部分，该作业只计一次</translation>
        </message>
        <message>
            <source>%1 lines are parts of jobs that were stopped and resumed, which count once</source>
            <translation>%1 行是中断后又继续的作业的一部分，每个作业只计一次</translation>
        </message>
        <message>
            <source>%1 job is a whole workflow in a file of its own and counts as one task</source>
            <translation>%1 个作业本身是另一个文件中的完整工作流，按一个任务计</translation>
        </message>
        <message>
            <source>%1 jobs are whole workflows in files of their own and count as one task each</source>
            <translation>%1 个作业本身是其他文件中的完整工作流，各按一个任务计</translation>
        </message>
        <message>
            <source>%1 file is listed again with the same size and counts once</source>
            <translation>%1 个文件以相同大小重复列出，只计一次</translation>
        </message>
        <message>
            <source>%1 files are listed again with the same sizes and count once</source>
            <translation>%1 个文件以相同大小重复列出，只计一次</translation>
        </message>
        <message>
            <source>the declared makespan of %1 is no time and is ignored</source>
            <translation>声明的完工时间 %1 不是时间，已忽略</translation>
        </message>
        <message>
            <source>the log stops before the application ended; its last event counts as the end</source>
            <translation>日志在应用结束之前中断；以最后一个事件为结束</translation>
        </message>
        <message>
            <source>%1 stage was skipped: its output was there already</source>
            <translation>跳过了 %1 个阶段：输出已经存在</translation>
        </message>
        <message>
            <source>%1 stages were skipped: their outputs were there already</source>
            <translation>跳过了 %1 个阶段：输出已经存在</translation>
        </message>
        <message>
            <source>%1 event says nothing of tasks</source>
            <translation>%1 个事件与任务无关</translation>
        </message>
        <message>
            <source>%1 events say nothing of tasks</source>
            <translation>%1 个事件与任务无关</translation>
        </message>
        <message>
            <source>%1 attempt was speculative</source>
            <translation>%1 次推测执行</translation>
        </message>
        <message>
            <source>%1 attempts were speculative</source>
            <translation>%1 次推测执行</translation>
        </message>
        <message>
            <source>%1 attempt besides the one that counts</source>
            <translation>%1 次不计入的尝试</translation>
        </message>
        <message>
            <source>%1 attempts besides those that count</source>
            <translation>%1 次不计入的尝试</translation>
        </message>
        <message>
            <source>%1 were read from storage; these reads are part of the runtimes</source>
            <translation>从存储读取了 %1；这些读取已计入运行时间</translation>
        </message>
        <message>
            <source>%1 shuffle is too wide for single dependencies; a task without work stands between its stages, and its bytes are not moved</source>
            <translation>%1 次混洗涉及的任务太多，无法逐条表示依赖：在两个阶段之间插入空任务，数据不计传输</translation>
        </message>
        <message>
            <source>%1 shuffles are too wide for single dependencies; tasks without work stand between their stages, and their bytes are not moved</source>
            <translation>%1 次混洗涉及的任务太多，无法逐条表示依赖：在两个阶段之间插入空任务，数据不计传输</translation>
        </message>
        <message>
            <source>%1 task never succeeded and counts with its last attempt</source>
            <translation>%1 个任务从未成功，以最后一次尝试计</translation>
        </message>
        <message>
            <source>%1 tasks never succeeded and count with their last attempts</source>
            <translation>%1 个任务从未成功，以最后一次尝试计</translation>
        </message>
        <message>
            <source>%1 task ends before it begins: its runtime is unknown</source>
            <translation>%1 个任务的结束早于开始：运行时间未知</translation>
        </message>
        <message>
            <source>%1 tasks end before they begin: their runtimes are unknown</source>
            <translation>%1 个任务的结束早于开始：运行时间未知</translation>
        </message>
        <message>
            <source>%1 dependency on a stage that did not run is ignored</source>
            <translation>%1 个对未运行阶段的依赖已忽略</translation>
        </message>
        <message>
            <source>%1 dependencies on stages that did not run are ignored</source>
            <translation>%1 个对未运行阶段的依赖已忽略</translation>
        </message>
        <message>
            <source>%1 line is no complete JSON and is ignored</source>
            <translation>%1 行不是完整的 JSON，已忽略</translation>
        </message>
        <message>
            <source>%1 lines are no complete JSON and are ignored</source>
            <translation>%1 行不是完整的 JSON，已忽略</translation>
        </message>
        <message>
            <source>%1 line is longer than %2 and is ignored</source>
            <translation>%1 行超过 %2，已忽略</translation>
        </message>
        <message>
            <source>%1 lines are longer than %2 and are ignored</source>
            <translation>%1 行超过 %2，已忽略</translation>
        </message>
        <message>
            <source>%1 end of a task names neither task nor stage and is ignored</source>
            <translation>%1 个任务结束事件既无任务也无阶段，已忽略</translation>
        </message>
        <message>
            <source>%1 ends of tasks name neither task nor stage and are ignored</source>
            <translation>%1 个任务结束事件既无任务也无阶段，已忽略</translation>
        </message>
        <message>
            <source>attempts that had not ended when the log stopped are ignored: %1</source>
            <translation>日志中断时尚未结束的尝试已忽略：%1 次</translation>
        </message>
        <message>
            <source>%1 job was cancelled before it began and is no task</source>
            <translation>%1 个作业在开始前被取消，不计为任务</translation>
        </message>
        <message>
            <source>%1 jobs were cancelled before they began and are no tasks</source>
            <translation>%1 个作业在开始前被取消，不计为任务</translation>
        </message>
        <message>
            <source>%1 job that was stopped and resumed has no line of its own; its parts count as one</source>
            <translation>%1 个中断后又继续的作业没有自己的行，其各部分合计为一个作业</translation>
        </message>
        <message>
            <source>%1 jobs that were stopped and resumed have no lines of their own; their parts count as one each</source>
            <translation>%1 个中断后又继续的作业没有自己的行，其各部分合计为一个作业</translation>
        </message>
        <message>
            <source>numbers under %1 have no unit and count as seconds; a heading such as %2 gives them one</source>
            <translation>%1 列的数字没有单位，按秒计；可在表头写明单位，如 %2</translation>
        </message>
        <message>
            <source>numbers under %1 have no unit and count as bytes; a heading such as %2 gives them one</source>
            <translation>%1 列的数字没有单位，按字节计；可在表头写明单位，如 %2</translation>
        </message>
        <message>
            <source>columns that are not read: %1</source>
            <translation>未读取的列：%1</translation>
        </message>
        <message>
            <source>line %1 is taken for a total, not a task</source>
            <translation>第 %1 行按合计行处理，不算任务</translation>
        </message>
        <message>
            <source>the text is read as %1</source>
            <translation>文本按 %1 编码读取</translation>
        </message>
        <message>
            <source>%1 file size is negative and counts as unknown</source>
            <translation>%1 个文件大小为负，按未知计</translation>
        </message>
        <message>
            <source>%1 file sizes are negative and count as unknown</source>
            <translation>%1 个文件大小为负，按未知计</translation>
        </message>
        <message>
            <source>no task depends on another: all %1 can run at once</source>
            <translation>没有任务依赖其他任务：全部 %1 个可以同时运行</translation>
        </message>
        <message>
            <source>the nodes' ids are mere numbers: their labels are the names</source>
            <translation>节点的标识只是编号：以标签为名称</translation>
        </message>
        <message>
            <source>%1 tasks have names that are no UTF-8; save the file as UTF-8</source>
            <translation>%1 个任务的名称不是 UTF-8 编码；请将文件另存为 UTF-8</translation>
        </message>
        <message>
            <source>%1 task has a name that is no UTF-8; save the file as UTF-8</source>
            <translation>%1 个任务的名称不是 UTF-8 编码；请将文件另存为 UTF-8</translation>
        </message>
        <message>
            <source>%1 edge is written again; the graph is strict, the size stated last counts</source>
            <translation>%1 条边重复写出；该图为 strict，以最后写明的大小为准</translation>
        </message>
        <message>
            <source>%1 edges are written again; the graph is strict, the size stated last counts</source>
            <translation>%1 条边重复写出；该图为 strict，以最后写明的大小为准</translation>
        </message>
        <message>
            <source>%1 edge is written again; their sizes are added</source>
            <translation>%1 条边重复写出；数据量相加</translation>
        </message>
        <message>
            <source>%1 edges are written again; their sizes are added</source>
            <translation>%1 条边重复写出；数据量相加</translation>
        </message>
        <message>
            <source>%1 entry or exit node costs nothing</source>
            <translation>%1 个入口或出口节点不花时间</translation>
        </message>
        <message>
            <source>%1 entry and exit nodes cost nothing</source>
            <translation>%1 个入口或出口节点不花时间</translation>
        </message>
        <message>
            <source>%1 edge has a negative size: it carries nothing</source>
            <translation>%1 条边的数据量为负：不携带数据</translation>
        </message>
        <message>
            <source>%1 edges have negative sizes: they carry nothing</source>
            <translation>%1 条边的数据量为负：不携带数据</translation>
        </message>
        <message>
            <source>what follows the first graph is ignored</source>
            <translation>第一个图之后的内容已忽略</translation>
        </message>
        <message>
            <source>%1 use of a file is optional and counts as any other</source>
            <translation>%1 处文件使用是可选的，与其他一样计入</translation>
        </message>
        <message>
            <source>%1 uses of files are optional and count as any other</source>
            <translation>%1 处文件使用是可选的，与其他一样计入</translation>
        </message>
        <message>
            <source>%1 use names a program, which moves no data</source>
            <translation>%1 处使用指的是程序，不传输数据</translation>
        </message>
        <message>
            <source>%1 uses name programs, which move no data</source>
            <translation>%1 处使用指的是程序，不传输数据</translation>
        </message>
        <message>
            <source>Makeflow writes most file sizes in KB where the format has bytes; they count as written</source>
            <translation>Makeflow 把多数文件大小写成 KB，而格式规定为字节；按原文计</translation>
        </message>
        <message>
            <source>sizes count %1 times as written</source>
            <translation>大小按原文的 %1 倍计</translation>
        </message>
        <message>
            <source>%1 use of a file has no direction and is ignored</source>
            <translation>%1 处文件使用没有方向，已忽略</translation>
        </message>
        <message>
            <source>%1 uses of files have no direction and are ignored</source>
            <translation>%1 处文件使用没有方向，已忽略</translation>
        </message>
        <message>
            <source>a task stream has no dependencies: the tasks are independent</source>
            <translation>任务流没有依赖：各任务相互独立</translation>
        </message>
        <message>
            <source>%1 entry has no key and is ignored</source>
            <translation>%1 个条目没有键，已忽略</translation>
        </message>
        <message>
            <source>%1 entries have no key and are ignored</source>
            <translation>%1 个条目没有键，已忽略</translation>
        </message>
        <message>
            <source>%1 job failed or was cancelled and counts as any other</source>
            <translation>%1 个作业失败或已取消，与其他作业一样计入</translation>
        </message>
        <message>
            <source>%1 jobs failed or were cancelled and count as any other</source>
            <translation>%1 个作业失败或已取消，与其他作业一样计入</translation>
        </message>
        <message>
            <source>%1 job has a think time: it is submitted that long after the earliest possible end of the job before it, not after its end in the run; if that one waits for processors, the pause is shorter or none</source>
            <translation>%1 个作业有思考时间：从前一个作业最早可能的结束时刻起算，而不是从它在运行中真正结束的时刻起算；如果前一个作业需要等待处理器，间隔会变短甚至消失</translation>
        </message>
        <message>
            <source>%1 jobs have a think time: each is submitted that long after the earliest possible end of the job before it, not after its end in the run; if that one waits for processors, the pause is shorter or none</source>
            <translation>%1 个作业有思考时间：从前一个作业最早可能的结束时刻起算，而不是从它在运行中真正结束的时刻起算；如果前一个作业需要等待处理器，间隔会变短甚至消失</translation>
        </message>
        <message>
            <source>a job begins when its first task started, as it was recorded</source>
            <translation>作业在记录中第一个任务开始的时刻到达</translation>
        </message>
        <message>
            <source>%1 dependency names several tasks; those that share a file with the task count, or all if none does</source>
            <translation>%1 个依赖指向多个同名任务；与该任务共享文件的计入，若没有则全部计入</translation>
        </message>
        <message>
            <source>%1 dependencies name several tasks; those that share a file with the task count, or all if none does</source>
            <translation>%1 个依赖指向多个同名任务；与该任务共享文件的计入，若没有则全部计入</translation>
        </message>
        <message>
            <source>%1 dependency names a process of which no task ran and is ignored</source>
            <translation>%1 个依赖指向没有运行任何任务的工序，已忽略</translation>
        </message>
        <message>
            <source>%1 dependencies name processes of which no task ran and are ignored</source>
            <translation>%1 个依赖指向没有运行任何任务的工序，已忽略</translation>
        </message>
        <message>
            <source>%1 task did not end well and counts as any other</source>
            <translation>%1 个任务没有正常结束，与其他一样计入</translation>
        </message>
        <message>
            <source>%1 tasks did not end well and count as any other</source>
            <translation>%1 个任务没有正常结束，与其他一样计入</translation>
        </message>
        <message>
            <source>%1 key was computed again; each time is a task</source>
            <translation>%1 个键重复计算过；每次算一个任务</translation>
        </message>
        <message>
            <source>%1 keys were computed again; each time is a task</source>
            <translation>%1 个键重复计算过；每次算一个任务</translation>
        </message>
        <message>
            <source>%1 slice is no task but a wait, a label, a part of one or the recording itself</source>
            <translation>%1 个切片不是任务，而是等待、标签、任务的一部分或记录本身</translation>
        </message>
        <message>
            <source>%1 slices are no tasks but waits, labels, parts of tasks or the recording itself</source>
            <translation>%1 个切片不是任务，而是等待、标签、任务的一部分或记录本身</translation>
        </message>
        <message>
            <source>%1 slice runs inside another and is a part of it</source>
            <translation>%1 个切片嵌在另一个之内，算作它的一部分</translation>
        </message>
        <message>
            <source>%1 slices run inside others and are parts of them</source>
            <translation>%1 个切片嵌在别的切片之内，算作它们的一部分</translation>
        </message>
        <message>
            <source>%1 event is neither slice nor arrow</source>
            <translation>%1 个事件既非切片也非箭头</translation>
        </message>
        <message>
            <source>%1 events are neither slices nor arrows</source>
            <translation>%1 个事件既非切片也非箭头</translation>
        </message>
        <message>
            <source>%1 slice has a name that is used already</source>
            <translation>%1 个切片与别的切片重名</translation>
        </message>
        <message>
            <source>%1 slices have names that are used already</source>
            <translation>%1 个切片与别的切片重名</translation>
        </message>
        <message>
            <source>%1 slice never ends and stops with the trace</source>
            <translation>%1 个切片没有结束，到跟踪文件末尾为止</translation>
        </message>
        <message>
            <source>%1 slices never end and stop with the trace</source>
            <translation>%1 个切片没有结束，到跟踪文件末尾为止</translation>
        </message>
        <message>
            <source>%1 slice had begun before the one it depends on ended; in a simulation it waits</source>
            <translation>%1 个切片在所依赖的切片结束之前就已开始；仿真中它会等待</translation>
        </message>
        <message>
            <source>%1 slices had begun before the ones they depend on ended; in a simulation they wait</source>
            <translation>%1 个切片在所依赖的切片结束之前就已开始；仿真中它们会等待</translation>
        </message>
        <message>
            <source>%1 event lacks its time or its duration and is ignored</source>
            <translation>%1 个事件缺少时间或时长，已忽略</translation>
        </message>
        <message>
            <source>%1 events lack their times or durations and are ignored</source>
            <translation>%1 个事件缺少时间或时长，已忽略</translation>
        </message>
        <message>
            <source>%1 end of a slice that was not begun is ignored</source>
            <translation>%1 个未开始的切片的结束已忽略</translation>
        </message>
        <message>
            <source>%1 ends of slices that were not begun are ignored</source>
            <translation>%1 个未开始的切片的结束已忽略</translation>
        </message>
        <message>
            <source>%1 end of an arrow meets no slice or no other end and is ignored</source>
            <translation>%1 个箭头端点没有对应的切片或另一端，已忽略</translation>
        </message>
        <message>
            <source>%1 ends of arrows meet no slices or no other ends and are ignored</source>
            <translation>%1 个箭头端点没有对应的切片或另一端，已忽略</translation>
        </message>
        <message>
            <source>%1 arrow points back in time and is ignored</source>
            <translation>%1 个箭头指向过去，已忽略</translation>
        </message>
        <message>
            <source>%1 arrows point back in time and are ignored</source>
            <translation>%1 个箭头指向过去，已忽略</translation>
        </message>
        <message>
            <source>the list of events does not end; what stands there counts</source>
            <translation>事件列表没有结尾；以已有内容为准</translation>
        </message>
        <message>
            <source>%1 dependency names a task that its job does not have and is ignored</source>
            <translation>%1 个依赖指向同一作业中不存在的任务，已忽略</translation>
        </message>
        <message>
            <source>%1 dependencies name tasks that their jobs do not have and are ignored</source>
            <translation>%1 个依赖指向同一作业中不存在的任务，已忽略</translation>
        </message>
        <message>
            <source>%1 task names itself as predecessor, which is ignored</source>
            <translation>%1 个任务把自己列为前驱，已忽略</translation>
        </message>
        <message>
            <source>%1 tasks name themselves as predecessors, which is ignored</source>
            <translation>%1 个任务把自己列为前驱，已忽略</translation>
        </message>
        <message>
            <source>%1 task has a name without a place in the graph: independent</source>
            <translation>%1 个任务的名字不表示在图中的位置：相互独立</translation>
        </message>
        <message>
            <source>%1 tasks have a name without a place in the graph: independent</source>
            <translation>%1 个任务的名字不表示在图中的位置：相互独立</translation>
        </message>
        <message>
            <source>the %1 tasks stand for %2 instances that ran at once; each takes the cores of one</source>
            <translation>这 %1 个任务代表同时运行的 %2 个实例；每个只占用一个实例的核心</translation>
        </message>
        <message>
            <source>%1 line is no task of a job in %2 fields and is ignored</source>
            <translation>%1 行不是含 %2 个字段的作业任务，已忽略</translation>
        </message>
        <message>
            <source>%1 lines are no tasks of jobs in %2 fields and are ignored</source>
            <translation>%1 行不是含 %2 个字段的作业任务，已忽略</translation>
        </message>
        <message>
            <source>%1 task states no number of instances and counts as one</source>
            <translation>%1 个任务没有写明实例数，按一个计</translation>
        </message>
        <message>
            <source>%1 tasks state no number of instances and count as one</source>
            <translation>%1 个任务没有写明实例数，按一个计</translation>
        </message>
        <message>
            <source>%1 task's name is used again in its job; the task is kept under another name</source>
            <translation>%1 个任务在作业中重名；任务以另外的名字保留</translation>
        </message>
        <message>
            <source>%1 tasks' names are used again in their jobs; the tasks are kept under other names</source>
            <translation>%1 个任务在作业中重名；任务以另外的名字保留</translation>
        </message>
        <message>
            <source>%1 task asks for more cores than there are; it takes all of them for the recorded time</source>
            <translation>%1 个任务要求的核心比全部节点的还多；按记录的时间占用全部核心</translation>
        </message>
        <message>
            <source>%1 tasks ask for more cores than there are; each takes all of them for the recorded time</source>
            <translation>%1 个任务要求的核心比全部节点的还多；各按记录的时间占用全部核心</translation>
        </message>
        <message>
            <source>%1 task asks for more cores than any node has; it takes a whole node for the recorded time</source>
            <translation>%1 个任务要求的核心比任何节点都多；按记录的时间占用整个节点</translation>
        </message>
        <message>
            <source>%1 tasks ask for more cores than any node has; each takes a whole node for the recorded time</source>
            <translation>%1 个任务要求的核心比任何节点都多；各按记录的时间占用整个节点</translation>
        </message>
        <message>
            <source>%1 node takes no tasks: no route joins it with the others</source>
            <translation>%1 个节点不接任务：没有路由把它与其余节点相连</translation>
        </message>
        <message>
            <source>%1 nodes take no tasks: no route joins them with the others</source>
            <translation>%1 个节点不接任务：没有路由把它们与其余节点相连</translation>
        </message>
        <message>
            <source>%1 machine states no cores and has one</source>
            <translation>%1 台机器没有写明核心数，各按一个计</translation>
        </message>
        <message>
            <source>%1 machines state no cores and have one each</source>
            <translation>%1 台机器没有写明核心数，各按一个计</translation>
        </message>
        <message>
            <source>quantities without a unit are read as flop/s, B/s and s</source>
            <translation>没有单位的量按 flop/s、B/s 和 s 读取</translation>
        </message>
        <message>
            <source>%1 host has the role of a master or of storage and takes no tasks</source>
            <translation>%1 台主机的角色是主控或存储，不接任务</translation>
        </message>
        <message>
            <source>%1 hosts have the role of a master or of storage and take no tasks</source>
            <translation>%1 台主机的角色是主控或存储，不接任务</translation>
        </message>
        <message>
            <source>the attribute 'lat' of a &lt;peer&gt; is ignored, as in SimGrid: its coordinates say how far it is</source>
            <translation>与 SimGrid 一样忽略 &lt;peer&gt; 的 lat 属性：距离由坐标决定</translation>
        </message>
        <message>
            <source>the periodicity of a &lt;trace&gt; whose points stand in a file is ignored, as in SimGrid</source>
            <translation>&lt;trace&gt; 的点来自文件时，与 SimGrid 一样忽略其 periodicity</translation>
        </message>
        <message>
            <source>&lt;prop&gt; properties are ignored</source>
            <translation>&lt;prop&gt; 属性已忽略</translation>
        </message>
        <message>
            <source>%1 host has no route to the zone's gateway, and gets to it for nothing, as in SimGrid</source>
            <translation>%1 台主机没有到区域网关的路由，与 SimGrid 一样，到达网关不花时间</translation>
        </message>
        <message>
            <source>%1 hosts have no route to the zone's gateway, and get to it for nothing, as in SimGrid</source>
            <translation>%1 台主机没有到区域网关的路由，与 SimGrid 一样，到达网关不花时间</translation>
        </message>
        <message>
            <source>every station sends at the first of the link's rates</source>
            <translation>每个站点都按链路列出的第一个速率发送</translation>
        </message>
        <message>
            <source>no link has the sharing_policy WIFI, so nothing can be sent</source>
            <translation>没有 sharing_policy 为 WIFI 的链路，因此无法传输</translation>
        </message>
        <message>
            <source>%1 task has a name of its own</source>
            <translation>%1 个任务有自己的名称</translation>
        </message>
        <message>
            <source>%1 tasks have names of their own</source>
            <translation>%1 个任务有自己的名称</translation>
        </message>
        <message>
            <source>%1 kind of task is told apart</source>
            <translation>区分了 %1 个任务类别</translation>
        </message>
        <message>
            <source>%1 kinds of tasks are told apart</source>
            <translation>区分了 %1 个任务类别</translation>
        </message>
        <message>
            <source>%1 task takes several cores</source>
            <translation>%1 个任务占用多个核心</translation>
        </message>
        <message>
            <source>%1 tasks take several cores</source>
            <translation>%1 个任务占用多个核心</translation>
        </message>
        <message>
            <source>%1 task says how its time depends on its cores</source>
            <translation>%1 个任务说明了运行时间如何随核心数变化</translation>
        </message>
        <message>
            <source>%1 tasks say how their time depends on their cores</source>
            <translation>%1 个任务说明了运行时间如何随核心数变化</translation>
        </message>
        <message>
            <source>%1 task needs memory</source>
            <translation>%1 个任务需要内存</translation>
        </message>
        <message>
            <source>%1 tasks need memory</source>
            <translation>%1 个任务需要内存</translation>
        </message>
        <message>
            <source>%1 task needs an accelerator</source>
            <translation>%1 个任务需要加速器</translation>
        </message>
        <message>
            <source>%1 tasks need an accelerator</source>
            <translation>%1 个任务需要加速器</translation>
        </message>
        <message>
            <source>%1 task says which items it works on</source>
            <translation>%1 个任务说明了处理哪些条目</translation>
        </message>
        <message>
            <source>%1 tasks say which items they work on</source>
            <translation>%1 个任务说明了处理哪些条目</translation>
        </message>
        <message>
            <source>%1 task has a runtime for every node; their mean is written</source>
            <translation>%1 个任务对每个节点都有运行时间；写入的是平均值</translation>
        </message>
        <message>
            <source>%1 tasks have a runtime for every node; their means are written</source>
            <translation>%1 个任务对每个节点都有运行时间；写入的是平均值</translation>
        </message>
        <message>
            <source>%1 file is read by several tasks; every reader gets one of its own</source>
            <translation>%1 个文件由多个任务读取；每个读取它的任务各得一份</translation>
        </message>
        <message>
            <source>%1 files are read by several tasks; every reader gets one of its own</source>
            <translation>%1 个文件由多个任务读取；每个读取它的任务各得一份</translation>
        </message>
        <message>
            <source>%1 file is there from the start</source>
            <translation>%1 个文件一开始就在</translation>
        </message>
        <message>
            <source>%1 files are there from the start</source>
            <translation>%1 个文件一开始就在</translation>
        </message>
        <message>
            <source>%1 file is written and not read</source>
            <translation>%1 个文件写出后没有任务读取</translation>
        </message>
        <message>
            <source>%1 files are written and not read</source>
            <translation>%1 个文件写出后没有任务读取</translation>
        </message>
        <message>
            <source>%1 size is not a whole number of bytes and is rounded</source>
            <translation>%1 个大小不是整数字节，已取整</translation>
        </message>
        <message>
            <source>%1 sizes are not whole numbers of bytes and are rounded</source>
            <translation>%1 个大小不是整数字节，已取整</translation>
        </message>
        <message>
            <source>%1 task is released later than at the start</source>
            <translation>%1 个任务在开始之后才释放</translation>
        </message>
        <message>
            <source>%1 tasks are released later than at the start</source>
            <translation>%1 个任务在开始之后才释放</translation>
        </message>
        <message>
            <source>%1 task has a priority</source>
            <translation>%1 个任务有优先级</translation>
        </message>
        <message>
            <source>%1 tasks have priorities</source>
            <translation>%1 个任务有优先级</translation>
        </message>
        <message>
            <source>%1 task says in how many parts, where or with whom it runs</source>
            <translation>%1 个任务指定了分成几份、在哪里或与谁一起运行</translation>
        </message>
        <message>
            <source>%1 tasks say in how many parts, where or with whom they run</source>
            <translation>%1 个任务指定了分成几份、在哪里或与谁一起运行</translation>
        </message>
        <message>
            <source>%1 node has labels</source>
            <translation>%1 个节点有标签</translation>
        </message>
        <message>
            <source>%1 nodes have labels</source>
            <translation>%1 个节点有标签</translation>
        </message>
        <message>
            <source>%1 node has limited memory</source>
            <translation>%1 个节点的内存有限</translation>
        </message>
        <message>
            <source>%1 nodes have limited memory</source>
            <translation>%1 个节点的内存有限</translation>
        </message>
        <message>
            <source>%1 node has accelerators</source>
            <translation>%1 个节点有加速器</translation>
        </message>
        <message>
            <source>%1 nodes have accelerators</source>
            <translation>%1 个节点有加速器</translation>
        </message>
        <message>
            <source>%1 node only stores; it becomes a host of one core</source>
            <translation>%1 个节点只做存储；写成单核主机</translation>
        </message>
        <message>
            <source>%1 nodes only store; they become hosts of one core</source>
            <translation>%1 个节点只做存储；写成单核主机</translation>
        </message>
        <message>
            <source>%1 node is in a rack or zone</source>
            <translation>%1 个节点属于机架或区域</translation>
        </message>
        <message>
            <source>%1 nodes are in racks or zones</source>
            <translation>%1 个节点属于机架或区域</translation>
        </message>
        <message>
            <source>%1 node or link changes over time by its profile</source>
            <translation>%1 个节点或链路按配置文件随时间变化</translation>
        </message>
        <message>
            <source>%1 nodes and links change over time by their profiles</source>
            <translation>%1 个节点或链路按配置文件随时间变化</translation>
        </message>
        <message>
            <source>%1 task is added during the run</source>
            <translation>%1 个任务在运行中加入</translation>
        </message>
        <message>
            <source>%1 tasks are added during the run</source>
            <translation>%1 个任务在运行中加入</translation>
        </message>
        <message>
            <source>no earlier file is called %1, so it is a new input of %2</source>
            <translation>此前没有名为 %1 的文件，所以把它当作大小为 %2 的新输入</translation>
        </message>
        <message>
            <source>the log names its cluster: %1</source>
            <translation>日志给出了它的集群：%1</translation>
        </message>
        <message>
            <source>the jobs of the log fit on %1</source>
            <translation>日志中的作业可以放进 %1</translation>
        </message>
        <message>
            <source>the platform is %1; --platform %2 has the size of the log's cluster</source>
            <translation>当前平台是 %1；--platform %2 与日志的集群规模相同</translation>
        </message>
        <message>
            <source>the machine of the log is one node with all processors; %1 has its nodes</source>
            <translation>日志中的机器被当作拥有全部处理器的一个节点；%1 则按节点划分</translation>
        </message>
        <message>
            <source>the log does not name its cluster; %1 is the least on which its jobs fit</source>
            <translation>日志没有给出集群；%1 是能容纳其作业的最小集群</translation>
        </message>
        <message>
            <source>left out: groups, programs and CPU time; SWF says nothing of data</source>
            <translation>未读取：用户组、程序和 CPU 时间；SWF 不包含数据信息</translation>
        </message>
        <message>
            <source>a job could ask for at most %1</source>
            <translation>一个作业最多可以申请 %1</translation>
        </message>
        <message>
            <source>queues go by their numbers: %1</source>
            <translation>队列以编号命名：%1</translation>
        </message>
        <message>
            <source>times of day are those of UTC, unless the scenario says when it %1</source>
            <translation>时刻按 UTC 计，除非场景用 %1 指定开始时间</translation>
        </message>
        <message>
            <source>%1 job has no submission time; its start counts</source>
            <translation>%1 个作业没有提交时间，以开始时间为准</translation>
        </message>
        <message>
            <source>%1 jobs have no submission time; their starts count</source>
            <translation>%1 个作业没有提交时间，以开始时间为准</translation>
        </message>
        <message>
            <source>%1 job started before it was submitted; its start counts</source>
            <translation>%1 个作业的开始时间早于提交时间，以开始时间为准</translation>
        </message>
        <message>
            <source>%1 jobs started before they were submitted; their starts count</source>
            <translation>%1 个作业的开始时间早于提交时间，以开始时间为准</translation>
        </message>
        <message>
            <source>%1 job has cores that do not divide among its GPUs; each GPU gets the whole share, at least one</source>
            <translation>%1 个作业的核数不能被 GPU 数整除；每个 GPU 分到的核数向下取整，至少为一</translation>
        </message>
        <message>
            <source>%1 jobs have cores that do not divide among their GPUs; each GPU gets the whole share, at least one</source>
            <translation>%1 个作业的核数不能被 GPU 数整除；每个 GPU 分到的核数向下取整，至少为一</translation>
        </message>
        <message>
            <source>%1 job asks for a part of a core or GPU and takes a whole one</source>
            <translation>%1 个作业申请了不足一个的核或 GPU，按整个计算</translation>
        </message>
        <message>
            <source>%1 jobs ask for parts of cores or GPUs and take whole ones</source>
            <translation>%1 个作业申请了不足一个的核或 GPU，按整个计算</translation>
        </message>
        <message>
            <source>%1 job has GPUs that do not divide among its nodes and may run on any number of nodes</source>
            <translation>%1 个作业的 GPU 不能均分到其节点上，可在任意数量的节点上运行</translation>
        </message>
        <message>
            <source>%1 jobs have GPUs that do not divide among their nodes and may run on any number of nodes</source>
            <translation>%1 个作业的 GPU 不能均分到其节点上，可在任意数量的节点上运行</translation>
        </message>
        <message>
            <source>the assumed runtime is not used: every task states its own</source>
            <translation>未使用假定的运行时间：每个任务都已给出</translation>
        </message>
        <message>
            <source>the assumed cores are not used: every task states its own</source>
            <translation>未使用假定的核数：每个任务都已给出</translation>
        </message>
        <message>
            <source>the assumed size is not used: no file lacks a size</source>
            <translation>未使用假定的大小：没有缺少大小的文件</translation>
        </message>
        <message>
            <source>sizeFactor is not used: the file states no sizes of data</source>
            <translation>未使用 sizeFactor：文件中没有数据大小</translation>
        </message>
        <message>
            <source>%1 is the time that each job waited</source>
            <translation>%1 是每个作业的等待时间</translation>
        </message>
        <message>
            <source>%1 job asks for more GPUs than fit; it runs without any for the recorded time</source>
            <translation>%1 个作业申请的 GPU 放不下，改为不用 GPU 按记录的时间运行</translation>
        </message>
        <message>
            <source>%1 jobs ask for more GPUs than fit; they run without any for the recorded time</source>
            <translation>%1 个作业申请的 GPU 放不下，改为不用 GPU 按记录的时间运行</translation>
        </message>
        <message>
            <source>%1 task has no deadline and is due %2 after submission</source>
            <translation>%1 个任务没有截止时间，按提交后 %2 计</translation>
        </message>
        <message>
            <source>%1 tasks have no deadline and are due %2 after submission</source>
            <translation>%1 个任务没有截止时间，按提交后 %2 计</translation>
        </message>
        <message>
            <source>left out: dependencies and data, of which a table of jobs says nothing</source>
            <translation>未包含：依赖关系和数据，作业表中没有这些信息</translation>
        </message>
        <message>
            <source>no column says when the jobs were submitted: all are there from the beginning</source>
            <translation>没有提交时间列：所有作业从一开始就在队列中</translation>
        </message>
        <message>
            <source>no column says how long the jobs ran: their estimates count, upper bounds</source>
            <translation>没有运行时间列：以预估时间为准，这是上界</translation>
        </message>
        <message>
            <source>%1 job states no cores and takes one for each node or GPU</source>
            <translation>%1 个作业没有给出核数，按每个节点或 GPU 一个核计</translation>
        </message>
        <message>
            <source>%1 jobs state no cores and take one for each node or GPU</source>
            <translation>%1 个作业没有给出核数，按每个节点或 GPU 一个核计</translation>
        </message>
        <message>
            <source>the times look like a spreadsheet's numbers of days but count as seconds; format those cells as dates</source>
            <translation>这些时间像是电子表格的日期序号，但按秒计；请把这些单元格设为日期格式</translation>
        </message>
        <message>
            <source>%1 counts from each job's submission</source>
            <translation>%1 从各作业提交时算起</translation>
        </message>
        <message>
            <source>%1 is a point in time</source>
            <translation>%1 是一个时间点</translation>
        </message>
        <message>
            <source>%1 line is a total or a note, not a job</source>
            <translation>%1 行是合计或备注，不是作业</translation>
        </message>
        <message>
            <source>%1 lines are totals or notes, not jobs</source>
            <translation>%1 行是合计或备注，不是作业</translation>
        </message>
        <message>
            <source>%1 job did not run to an end and is no task</source>
            <translation>%1 个作业没有运行结束，不算任务</translation>
        </message>
        <message>
            <source>%1 jobs did not run to an end and are no tasks</source>
            <translation>%1 个作业没有运行结束，不算任务</translation>
        </message>
        <message>
            <source>%1 job has neither submission nor start and is ignored</source>
            <translation>%1 个作业既没有提交时间也没有开始时间，已忽略</translation>
        </message>
        <message>
            <source>%1 jobs have neither submission nor start and are ignored</source>
            <translation>%1 个作业既没有提交时间也没有开始时间，已忽略</translation>
        </message>
        <message>
            <source>%1 deadline does not follow a submission and is ignored</source>
            <translation>%1 个截止时间不在提交时间之后，已忽略</translation>
        </message>
        <message>
            <source>%1 deadlines do not follow a submission and are ignored</source>
            <translation>%1 个截止时间不在提交时间之后，已忽略</translation>
        </message>
        <message>
            <source>%1 priority is no number and is ignored</source>
            <translation>%1 个优先级不是数字，已忽略</translation>
        </message>
        <message>
            <source>%1 priorities are no numbers and are ignored</source>
            <translation>%1 个优先级不是数字，已忽略</translation>
        </message>
        <message>
            <source>%1 line is a step of a job and counts nothing</source>
            <translation>%1 行是作业步，不计入</translation>
        </message>
        <message>
            <source>%1 lines are steps of jobs and count nothing</source>
            <translation>%1 行是作业步，不计入</translation>
        </message>
        <message>
            <source>%1 job never ran and is no task</source>
            <translation>%1 个作业从未运行，不算任务</translation>
        </message>
        <message>
            <source>%1 jobs never ran and are no tasks</source>
            <translation>%1 个作业从未运行，不算任务</translation>
        </message>
        <message>
            <source>%1 job was still running and counts with its time so far</source>
            <translation>%1 个作业仍在运行，按已运行的时间计算</translation>
        </message>
        <message>
            <source>%1 jobs were still running and count with their times so far</source>
            <translation>%1 个作业仍在运行，按已运行的时间计算</translation>
        </message>
        <message>
            <source>the log begins with job %1; the earlier jobs are missing, because it was compacted or is one part of a rolled log</source>
            <translation>日志从作业 %1 开始；更早的作业缺失，因为日志已被压缩合并，或只是滚动日志的一部分</translation>
        </message>
        <message>
            <source>sizeFactor is not used under a system, which takes the log's own sizes</source>
            <translation>在系统下不使用 sizeFactor，系统采用日志本身的大小</translation>
        </message>
        <message>
            <source>every task takes less than 10 ns, and times are rounded to whole nanoseconds</source>
            <translation>每个任务都不到 10 ns，而时间会舍入为整数纳秒</translation>
        </message>
        <message>
            <source>the plan leaves out the scenario's 'power': its energy is that of the GPUs alone, at their rated watts</source>
            <translation>规划不考虑场景的“power”：其能耗只计 GPU 本身，按额定功率计算</translation>
        </message>
        <message>
            <source>%1 job was still running and is no task</source>
            <translation>%1 个作业仍在运行，不算任务</translation>
        </message>
        <message>
            <source>%1 jobs were still running and are no tasks</source>
            <translation>%1 个作业仍在运行，不算任务</translation>
        </message>
        <message>
            <source>%1 attempt was interrupted and is left out; the job's last one counts</source>
            <translation>%1 次尝试被中断，已略去；以作业的最后一次为准</translation>
        </message>
        <message>
            <source>%1 attempts were interrupted and are left out; the last one of each job counts</source>
            <translation>%1 次尝试被中断，已略去；以作业的最后一次为准</translation>
        </message>
        <message>
            <source>%1 cell is cut off and ignored; sacct -P prints it whole</source>
            <translation>%1 个单元格被截断，已忽略；sacct -P 会完整输出</translation>
        </message>
        <message>
            <source>%1 cells are cut off and ignored; sacct -P prints them whole</source>
            <translation>%1 个单元格被截断，已忽略；sacct -P 会完整输出</translation>
        </message>
        <message>
            <source>%1 job was held or waited for another; it is submitted when it became eligible</source>
            <translation>%1 个作业曾被挂起或等待其他作业，以可调度的时刻为提交时间</translation>
        </message>
        <message>
            <source>%1 jobs were held or waited for others; they are submitted when they became eligible</source>
            <translation>%1 个作业曾被挂起或等待其他作业，以可调度的时刻为提交时间</translation>
        </message>
        <message>
            <source>%1 component of a heterogeneous job is a job of its own</source>
            <translation>%1 个异构作业的组成部分被当作独立作业</translation>
        </message>
        <message>
            <source>%1 components of heterogeneous jobs are jobs of their own</source>
            <translation>%1 个异构作业的组成部分被当作独立作业</translation>
        </message>
        <message>
            <source>a Nextflow trace has no dependencies and no files: each task is released when it was submitted</source>
            <translation>Nextflow 跟踪文件没有依赖关系和文件：每个任务在其提交时释放</translation>
        </message>
        <message>
            <source>a Nextflow trace has no dependencies and no files: all tasks can run at once</source>
            <translation>Nextflow 跟踪文件没有依赖关系和文件：所有任务可以同时运行</translation>
        </message>
        <message>
            <source>%1 attempt failed or was aborted and is no task</source>
            <translation>%1 次尝试失败或被中止，不算任务</translation>
        </message>
        <message>
            <source>%1 attempts failed or were aborted and are no tasks</source>
            <translation>%1 次尝试失败或被中止，不算任务</translation>
        </message>
        <message>
            <source>%1 task was taken from the cache and did not run</source>
            <translation>%1 个任务取自缓存，没有运行</translation>
        </message>
        <message>
            <source>%1 tasks were taken from the cache and did not run</source>
            <translation>%1 个任务取自缓存，没有运行</translation>
        </message>
        <message>
            <source>%1 task has no realtime; its duration counts, with the time in the queue</source>
            <translation>%1 个任务没有 realtime，以含排队时间的 duration 为准</translation>
        </message>
        <message>
            <source>%1 tasks have no realtime; their durations count, with the time in the queue</source>
            <translation>%1 个任务没有 realtime，以含排队时间的 duration 为准</translation>
        </message>
        <message>
            <source>left out: what the resources of a job send each other, and I/O; a resource is one core</source>
            <translation>未包含：作业的各资源之间的通信和 I/O；一个资源算一个核</translation>
        </message>
        <message>
            <source>a delay is a runtime on cores of %1 Gflop/s; faster ones shorten it, unlike in Batsim</source>
            <translation>delay 是在 %1 Gflop/s 的核上的运行时间；与 Batsim 不同，更快的核会缩短它</translation>
        </message>
        <message>
            <source>%1 job communicates or does I/O, which takes no time here</source>
            <translation>%1 个作业有通信或 I/O，这里不计其时间</translation>
        </message>
        <message>
            <source>%1 jobs communicate or do I/O, which takes no time here</source>
            <translation>%1 个作业有通信或 I/O，这里不计其时间</translation>
        </message>
        <message>
            <source>%1 job has a profile whose time is not in the file; its walltime counts, an upper bound</source>
            <translation>%1 个作业的 profile 的时间不在文件中，以 walltime 为准，这是上界</translation>
        </message>
        <message>
            <source>%1 jobs have profiles whose time is not in the file; their walltimes count, upper bounds</source>
            <translation>%1 个作业的 profile 的时间不在文件中，以 walltime 为准，这是上界</translation>
        </message>
        <message>
            <source>%1 job takes longer than its walltime; only batch policies end it there</source>
            <translation>%1 个作业超过了 walltime；只有批处理策略会到时终止它们</translation>
        </message>
        <message>
            <source>%1 jobs take longer than their walltimes; only batch policies end them there</source>
            <translation>%1 个作业超过了 walltime；只有批处理策略会到时终止它们</translation>
        </message>
        <message>
            <source>requests for CPU and memory are shares of an unknown machine and are left out: each task takes one core</source>
            <translation>CPU 和内存请求是某台未知机器的份额，未读取：每个任务占一个核</translation>
        </message>
        <message>
            <source>%1 attempt was evicted, failed or was killed and is no task</source>
            <translation>%1 次尝试被驱逐、失败或被终止，不算任务</translation>
        </message>
        <message>
            <source>%1 attempts were evicted, failed or were killed and are no tasks</source>
            <translation>%1 次尝试被驱逐、失败或被终止，不算任务</translation>
        </message>
        <message>
            <source>%1 task ended without finishing and is ignored</source>
            <translation>%1 个任务未完成就结束了，已忽略</translation>
        </message>
        <message>
            <source>%1 tasks ended without finishing and are ignored</source>
            <translation>%1 个任务未完成就结束了，已忽略</translation>
        </message>
        <message>
            <source>%1 task waits or runs when the file ends and is ignored</source>
            <translation>%1 个任务在文件结束时仍在等待或运行，已忽略</translation>
        </message>
        <message>
            <source>%1 tasks wait or run when the file ends and are ignored</source>
            <translation>%1 个任务在文件结束时仍在等待或运行，已忽略</translation>
        </message>
        <message>
            <source>%1 task began before the file does and is ignored</source>
            <translation>%1 个任务在文件开始前就已开始，已忽略</translation>
        </message>
        <message>
            <source>%1 tasks began before the file does and are ignored</source>
            <translation>%1 个任务在文件开始前就已开始，已忽略</translation>
        </message>
        <message>
            <source>the last line is cut off and ignored</source>
            <translation>最后一行不完整，已忽略</translation>
        </message>
        <message>
            <source>left out: sites, containers, catalogues in other files, and the jobs that Pegasus adds when it plans</source>
            <translation>未包含：站点、容器、其他文件中的目录，以及 Pegasus 规划时添加的作业</translation>
        </message>
        <message>
            <source>%1 profile or size is no number and is ignored</source>
            <translation>%1 个 profile 或大小不是数字，已忽略</translation>
        </message>
        <message>
            <source>%1 profiles or sizes are no numbers and are ignored</source>
            <translation>%1 个 profile 或大小不是数字，已忽略</translation>
        </message>
        <message>
            <source>the file holds %1 workflows; only the first is read</source>
            <translation>文件包含 %1 个工作流，只读取第一个</translation>
        </message>
        <message>
            <source>left out: artifacts, GPUs, limits of parallelism, and the time that a pod takes to start</source>
            <translation>未包含：制品、GPU、并行度限制和 Pod 的启动时间</translation>
        </message>
        <message>
            <source>%1 task states no cpus and takes as many cores as it used</source>
            <translation>%1 个任务未给出 cpus，按实际用到的核数计</translation>
        </message>
        <message>
            <source>%1 tasks state no cpus and take as many cores as they used</source>
            <translation>%1 个任务未给出 cpus，按实际用到的核数计</translation>
        </message>
        <message>
            <source>%1 job states a profile that the transformation catalogue overwrites, as in Pegasus</source>
            <translation>%1 个作业的 profile 被转换目录中的值覆盖，与 Pegasus 一致</translation>
        </message>
        <message>
            <source>%1 jobs state profiles that the transformation catalogue overwrites, as in Pegasus</source>
            <translation>%1 个作业的 profile 被转换目录中的值覆盖，与 Pegasus 一致</translation>
        </message>
        <message>
            <source>%1 task asks for a part of a core, which is rounded up to a whole one</source>
            <translation>%1 个任务请求的核数不是整数，已向上取整</translation>
        </message>
        <message>
            <source>%1 tasks ask for parts of cores, which are rounded up to whole ones</source>
            <translation>%1 个任务请求的核数不是整数，已向上取整</translation>
        </message>
        <message>
            <source>%1 pod has a request or podSpecPatch whose value is not known before the run, and is ignored</source>
            <translation>%1 个 Pod 的资源请求或 podSpecPatch 的值在运行前未知，已忽略</translation>
        </message>
        <message>
            <source>%1 pods have requests or podSpecPatches whose values are not known before the run, and are ignored</source>
            <translation>%1 个 Pod 的资源请求或 podSpecPatch 的值在运行前未知，已忽略</translation>
        </message>
        <message>
            <source>%1 hook other than exit is left out</source>
            <translation>%1 个非 exit 钩子未包含</translation>
        </message>
        <message>
            <source>%1 hooks other than exit are left out</source>
            <translation>%1 个非 exit 钩子未包含</translation>
        </message>
        <message>
            <source>these keys are not modelled and are ignored: %1</source>
            <translation>以下键未建模，已忽略：%1</translation>
        </message>
        <message>
            <source>the status holds no finished run and is ignored; the tasks are those of the templates</source>
            <translation>status 中没有已结束的运行，已忽略；任务取自模板</translation>
        </message>
        <message>
            <source>the tasks are the pods of the recorded run</source>
            <translation>任务是所记录运行中的各个 Pod</translation>
        </message>
        <message>
            <source>%1 step has a condition and counts as if it ran</source>
            <translation>%1 个步骤带有条件，按会运行计</translation>
        </message>
        <message>
            <source>%1 steps have conditions and count as if they ran</source>
            <translation>%1 个步骤带有条件，按会运行计</translation>
        </message>
        <message>
            <source>%1 loop gets its items during the run and counts once</source>
            <translation>%1 个循环的条目在运行时才确定，按一次计</translation>
        </message>
        <message>
            <source>%1 loops get their items during the run and count once</source>
            <translation>%1 个循环的条目在运行时才确定，按一次计</translation>
        </message>
        <message>
            <source>%1 step runs a template from another file and counts as one task</source>
            <translation>%1 个步骤使用其他文件中的模板，各算一个任务</translation>
        </message>
        <message>
            <source>%1 steps run templates from other files and count as one task each</source>
            <translation>%1 个步骤使用其他文件中的模板，各算一个任务</translation>
        </message>
        <message>
            <source>%1 step calls a template from within itself and is left out</source>
            <translation>%1 个步骤递归调用模板，已略去</translation>
        </message>
        <message>
            <source>%1 steps call templates from within themselves and are left out</source>
            <translation>%1 个步骤递归调用模板，已略去</translation>
        </message>
        <message>
            <source>Slurm states neither speeds nor the network: cores of %1 Gflop/s on a star of %2 and %3 stand in</source>
            <translation>Slurm 没有给出速度和网络：按 %1 Gflop/s 的核和 %2、%3 的星形网络计</translation>
        </message>
        <message>
            <source>%1 node states no cores and has one; %2 states them</source>
            <translation>%1 个节点没有给出核数，各按一个核计；%2 会给出核数</translation>
        </message>
        <message>
            <source>%1 nodes state no cores and have one each; %2 states them</source>
            <translation>%1 个节点没有给出核数，各按一个核计；%2 会给出核数</translation>
        </message>
        <message>
            <source>%1 node is down or drained; it takes part all the same, with the label %2</source>
            <translation>%1 个节点已宕机或已排空，但仍参与运行，并带有标签 %2</translation>
        </message>
        <message>
            <source>%1 nodes are down or drained; they take part all the same, with the label %2</source>
            <translation>%1 个节点已宕机或已排空，但仍参与运行，并带有标签 %2</translation>
        </message>
        <message>
            <source>%1 row stands for unlike nodes, which all count as the smallest; sinfo -N tells them apart</source>
            <translation>%1 行代表配置不同的节点，均按最小的计；sinfo -N 可以区分它们</translation>
        </message>
        <message>
            <source>%1 rows stand for unlike nodes, which all count as the smallest; sinfo -N tells them apart</source>
            <translation>%1 行代表配置不同的节点，均按最小的计；sinfo -N 可以区分它们</translation>
        </message>
        <message>
            <source>%1 row names no nodes; those in several partitions count several times</source>
            <translation>%1 行没有节点名；属于多个分区的节点会被重复计算</translation>
        </message>
        <message>
            <source>%1 rows name no nodes; those in several partitions count several times</source>
            <translation>%1 行没有节点名；属于多个分区的节点会被重复计算</translation>
        </message>
        <message>
            <source>%1 job has an estimate of its time</source>
            <translation>%1 个作业有申请时长</translation>
        </message>
        <message>
            <source>%1 jobs have estimates of their time</source>
            <translation>%1 个作业有申请时长</translation>
        </message>
        <message>
            <source>%1 job has a deadline</source>
            <translation>%1 个作业有截止时间</translation>
        </message>
        <message>
            <source>%1 jobs have deadlines</source>
            <translation>%1 个作业有截止时间</translation>
        </message>
        <message>
            <source>%1 job belongs to a user</source>
            <translation>%1 个作业有所属用户</translation>
        </message>
        <message>
            <source>%1 jobs belong to users</source>
            <translation>%1 个作业有所属用户</translation>
        </message>
        <message>
            <source>%1 job belongs to a queue</source>
            <translation>%1 个作业有所属队列</translation>
        </message>
        <message>
            <source>%1 jobs belong to queues</source>
            <translation>%1 个作业有所属队列</translation>
        </message>
        <message>
            <source>%1 task waits for several others; one of them is written</source>
            <translation>%1 个任务依赖多个任务；只写出其中一个</translation>
        </message>
        <message>
            <source>%1 tasks wait for several others; one of them is written</source>
            <translation>%1 个任务依赖多个任务；只写出其中一个</translation>
        </message>
        <message>
            <source>%1 dependency carries data</source>
            <translation>%1 个依赖带有数据</translation>
        </message>
        <message>
            <source>%1 dependencies carry data</source>
            <translation>%1 个依赖带有数据</translation>
        </message>
        <message>
            <source>%1 task says where or with whom it runs</source>
            <translation>%1 个任务指定了在哪里或与谁一起运行</translation>
        </message>
        <message>
            <source>%1 tasks say where or with whom they run</source>
            <translation>%1 个任务指定了在哪里或与谁一起运行</translation>
        </message>
        <message>
            <source>left out: dependencies, reservations and limits of accounts</source>
            <translation>未包含：依赖关系、预留和账户限额</translation>
        </message>
        <message>
            <source>%1 node is down or drained and is left out; a list of nodes without their states keeps all</source>
            <translation>%1 个节点已宕机或已排空，已略去；不含状态的节点列表会保留全部节点</translation>
        </message>
        <message>
            <source>%1 nodes are down or drained and are left out; a list of nodes without their states keeps all</source>
            <translation>%1 个节点已宕机或已排空，已略去；不含状态的节点列表会保留全部节点</translation>
        </message>
        <message>
            <source>times count from the first submission, at %1</source>
            <translation>时间从第一次提交（%1）算起</translation>
        </message>
        <message>
            <source>the network of the recorded machines is not known: a star of %1 and %2 stands in</source>
            <translation>不知道所记录机器之间的网络：按 %1、%2 的星形网络计</translation>
        </message>
        <message>
            <source>the nodes of the log are not all alike; as the platform, the log gives each its own cores, GPUs and partitions</source>
            <translation>日志中的节点并不都相同；把日志用作平台时，每个节点有各自的核、GPU 和分区</translation>
        </message>
        <message>
            <source>each node has the most cores and GPUs that the log shows in use on it; the output of %1 or %2 states the real ones</source>
            <translation>每个节点的核数和 GPU 数取日志中它同时用到的最大值；%1 或 %2 的输出给出真实数值</translation>
        </message>
        <message>
            <source>jobs arrive %1 times as densely as in the file</source>
            <translation>作业到达的密度是文件中的 %1 倍</translation>
        </message>
        <message>
            <source>the assumed demand is not used: the file has no jobs that arrive over time</source>
            <translation>未使用假设的需求：文件中没有随时间到达的作业</translation>
        </message>
        <message>
            <source>the assumed months are not used without a growth</source>
            <translation>没有增长率时不使用假设的月数</translation>
        </message>
        <message>
            <source>Kubernetes states neither speeds nor the network: cores of %1 Gflop/s on a star of %2 and %3 stand in</source>
            <translation>Kubernetes 没有给出速度和网络：按 %1 Gflop/s 的核和 %2、%3 的星形网络计</translation>
        </message>
        <message>
            <source>the heading of sacct is missing; the columns are taken to be %1</source>
            <translation>缺少 sacct 的表头；各列按 %1 读取</translation>
        </message>
        <message>
            <source>the heading of sacct is missing; run it without --noheader, or put the columns of its -o in the first line, as in %1</source>
            <translation>缺少 sacct 的表头；请去掉 --noheader 再运行，或把 -o 的各列写在第一行，如 %1</translation>
        </message>
        <message>
            <source>%1 is neither a date nor a Unix time</source>
            <translation>%1 既不是日期也不是 Unix 时间</translation>
        </message>
        <message>
            <source>the record of a job's end lacks 'end='</source>
            <translation>作业结束的记录缺少 'end='</translation>
        </message>
        <message>
            <source>%1 line is no record and is ignored</source>
            <translation>%1 行不是记录，已忽略</translation>
        </message>
        <message>
            <source>%1 lines are no records and are ignored</source>
            <translation>%1 行不是记录，已忽略</translation>
        </message>
        <message>
            <source>the JOB_FINISH record is cut off</source>
            <translation>JOB_FINISH 记录不完整</translation>
        </message>
        <message>
            <source>run limits and requests for memory are not read from lsb.acct; estimates are exact</source>
            <translation>不从 lsb.acct 读取时限和内存请求；估计时间按实际运行时间计</translation>
        </message>
        <message>
            <source>the line is no whole record of Grid Engine's accounting</source>
            <translation>这一行不是完整的 Grid Engine 记账记录</translation>
        </message>
        <message>
            <source>left out: requirements, priorities, earlier attempts, and jobs that run on the access point</source>
            <translation>未读取：资源要求表达式、优先级、较早的尝试，以及在提交节点上运行的作业</translation>
        </message>
        <message>
            <source>no pod has a status with its times; run %1</source>
            <translation>没有任何 Pod 带有含时间的状态；请运行 %1</translation>
        </message>
        <message>
            <source>%1 node has taints, which are ignored</source>
            <translation>%1 个节点有污点，已忽略</translation>
        </message>
        <message>
            <source>%1 nodes have taints, which are ignored</source>
            <translation>%1 个节点有污点，已忽略</translation>
        </message>
        <message>
            <source>node %1 states no allocatable cpu and memory</source>
            <translation>节点 %1 没有给出可分配的 CPU 和内存</translation>
        </message>
        <message>
            <source>only nodes and partitions are read from slurm.conf; %1 also tells which nodes are down</source>
            <translation>只从 slurm.conf 读取节点和分区；%1 还会给出哪些节点不可用</translation>
        </message>
        <message>
            <source>the included file %1 is not read</source>
            <translation>未读取被包含的文件 %1</translation>
        </message>
        <message>
            <source>this slurm.conf lists no node; give the file that it includes, or the output of %1</source>
            <translation>这个 slurm.conf 没有列出节点；请给出它包含的文件，或 %1 的输出</translation>
        </message>
    </context>
    <context>
        <name>QAbstractFileIconProvider</name>
        <message>
            <source>Folder</source>
            <translation>文件夹</translation>
        </message>
    </context>
    <context>
        <name>registry</name>
        <message>
            <source>Tasks one behind the other: no parallelism at all</source>
            <translation>任务一个接一个，完全不能并行</translation>
        </message>
        <message>
            <source>number of tasks</source>
            <translation>任务数</translation>
        </message>
        <message>
            <source>work of a task, flop</source>
            <translation>每个任务的计算量，flop</translation>
        </message>
        <message>
            <source>bytes from one task to the next</source>
            <translation>每个任务传给下一个任务的字节数</translation>
        </message>
        <message>
            <source>times every task takes its core, on one node or several, all at once</source>
            <translation>每个任务同时占用几份核心，可以分布在多个节点上</translation>
        </message>
        <message>
            <source>computing time between two save points of a task, s; 0 = never</source>
            <translation>任务每计算多久保存一次检查点，s；0 = 不保存</translation>
        </message>
        <message>
            <source>time that a save point takes, s</source>
            <translation>保存一次检查点的耗时，s</translation>
        </message>
        <message>
            <source>One task fans out into equal branches that meet again, stage after stage</source>
            <translation>一个任务分出若干相同的分支再汇合，逐阶段重复</translation>
        </message>
        <message>
            <source>branches of a stage</source>
            <translation>每个阶段的分支数</translation>
        </message>
        <message>
            <source>number of stages</source>
            <translation>阶段数</translation>
        </message>
        <message>
            <source>work of a branch, flop</source>
            <translation>每个分支的计算量，flop</translation>
        </message>
        <message>
            <source>work of a fork or join, flop</source>
            <translation>每次分叉或汇合的计算量，flop</translation>
        </message>
        <message>
            <source>bytes on each dependency</source>
            <translation>每条依赖传输的字节数</translation>
        </message>
        <message>
            <source>Layers of equal width; each task depends on random tasks of the layer above (deps=0: independent tasks)</source>
            <translation>各层等宽，每个任务随机依赖上一层的任务（deps=0：任务相互独立）</translation>
        </message>
        <message>
            <source>tasks of a layer</source>
            <translation>每层的任务数</translation>
        </message>
        <message>
            <source>parents of a task below the first layer</source>
            <translation>从第二层起每个任务的前驱数</translation>
        </message>
        <message>
            <source>least work of a task, flop</source>
            <translation>任务的最小计算量，flop</translation>
        </message>
        <message>
            <source>most work of a task, flop</source>
            <translation>任务的最大计算量，flop</translation>
        </message>
        <message>
            <source>fewest bytes on a dependency</source>
            <translation>每条依赖最少传输的字节数</translation>
        </message>
        <message>
            <source>most bytes on a dependency</source>
            <translation>每条依赖最多传输的字节数</translation>
        </message>
        <message>
            <source>Tiled Cholesky factorisation, right-looking: POTRF, TRSM, SYRK and GEMM on tiles</source>
            <translation>分块 Cholesky 分解（right-looking）：对各块执行 POTRF、TRSM、SYRK 和 GEMM</translation>
        </message>
        <message>
            <source>tiles along a side of the matrix</source>
            <translation>矩阵每边的块数</translation>
        </message>
        <message>
            <source>rows and columns of a tile</source>
            <translation>每块的行数和列数</translation>
        </message>
        <message>
            <source>bytes of a matrix element</source>
            <translation>每个矩阵元素的字节数</translation>
        </message>
        <message>
            <source>A sky mosaic: project the images, fit every overlap, model and correct the background, add up</source>
            <translation>星空拼图：投影各张图像，拟合重叠部分，对背景建模并校正，最后叠加</translation>
        </message>
        <message>
            <source>images on a near-square grid, each overlapping up to 8 others</source>
            <translation>图像数；排成近似正方形的网格，每张最多与 8 张重叠</translation>
        </message>
        <message>
            <source>bytes of one raw image; a projected one has twice as many</source>
            <translation>每张原始图像的字节数；投影后是它的两倍</translation>
        </message>
        <message>
            <source>work of what takes one second in the published profile, flop</source>
            <translation>公开的性能数据中 1 秒对应的计算量，flop</translation>
        </message>
        <message>
            <source>work varies uniformly by this share up and down</source>
            <translation>计算量按这个比例上下均匀浮动</translation>
        </message>
        <message>
            <source>Maps over the blocks of a file, a shuffle from every map to every reduce, reduces</source>
            <translation>每个数据块一个 map 任务，输出混洗到所有 reduce 任务，再做归约</translation>
        </message>
        <message>
            <source>map tasks, one a block</source>
            <translation>map 任务数，每个数据块一个</translation>
        </message>
        <message>
            <source>reduce tasks</source>
            <translation>reduce 任务数</translation>
        </message>
        <message>
            <source>input bytes of a map</source>
            <translation>每个 map 任务读入的字节数</translation>
        </message>
        <message>
            <source>bytes a map writes for each byte it reads</source>
            <translation>map 任务每读入 1 字节写出多少字节</translation>
        </message>
        <message>
            <source>work of a map, flop</source>
            <translation>每个 map 任务的计算量，flop</translation>
        </message>
        <message>
            <source>work of a reduce, flop</source>
            <translation>每个 reduce 任务的计算量，flop</translation>
        </message>
        <message>
            <source>Zipf exponent of the bytes and work of the reduces; 0 = even</source>
            <translation>数据倾斜：各 reduce 任务的数据量和计算量的 Zipf 指数；0 = 均匀</translation>
        </message>
        <message>
            <source>share of all bytes and reduce work that the first reduce gets at least</source>
            <translation>第一个 reduce 任务至少分到多大比例的数据和归约计算量</translation>
        </message>
        <message>
            <source>share of the bytes and reduce work left after each map has combined its output; 1 = no combiner</source>
            <translation>经过合并器后，数据和归约计算量还剩多大比例；1 = 不用合并器</translation>
        </message>
        <message>
            <source>An image set in partitions: load each, infer each, gather the results and reduce them</source>
            <translation>图像分成若干分区，各自加载、推理，再收集并归约结果</translation>
        </message>
        <message>
            <source>number of images</source>
            <translation>图像数</translation>
        </message>
        <message>
            <source>partitions the images are split into</source>
            <translation>图像分成多少个分区</translation>
        </message>
        <message>
            <source>work to recognise one image, flop</source>
            <translation>识别一张图像的计算量，flop</translation>
        </message>
        <message>
            <source>work to decode and resize one image, flop</source>
            <translation>解码并缩放一张图像的计算量，flop</translation>
        </message>
        <message>
            <source>work to reduce the result of one image, flop</source>
            <translation>归约一张图像的结果的计算量，flop</translation>
        </message>
        <message>
            <source>bytes of one stored image</source>
            <translation>每张图像存储时的字节数</translation>
        </message>
        <message>
            <source>bytes of one prepared image</source>
            <translation>每张图像预处理后的字节数</translation>
        </message>
        <message>
            <source>bytes of the result for one image</source>
            <translation>每张图像的结果的字节数</translation>
        </message>
        <message>
            <source>Independent jobs that arrive at random: the input of a queue</source>
            <translation>随机到达、相互独立的作业，用于研究排队</translation>
        </message>
        <message>
            <source>share of the time that the servers would be busy; above 1 the queue keeps growing</source>
            <translation>负载：服务台忙碌时间的比例；大于 1 时队列越排越长</translation>
        </message>
        <message>
            <source>servers that the load refers to</source>
            <translation>负载按多少个服务台计算</translation>
        </message>
        <message>
            <source>mean work of a job, flop</source>
            <translation>作业的平均计算量，flop</translation>
        </message>
        <message>
            <source>speed of a server that the load refers to, flop/s</source>
            <translation>负载按多快的服务台计算，flop/s</translation>
        </message>
        <message>
            <source>mean time between two arrivals, s; replaces the load</source>
            <translation>平均到达间隔，s；设置后不再按负载计算</translation>
        </message>
        <message>
            <source>distribution of the time between two arrivals</source>
            <translation>到达间隔的分布</translation>
        </message>
        <message>
            <source>distribution of the work of a job</source>
            <translation>作业计算量的分布</translation>
        </message>
        <message>
            <source>cores that a job takes</source>
            <translation>每个作业占用的核数</translation>
        </message>
        <message>
            <source>Node n0 sends the same data to n1, n2 and so on</source>
            <translation>广播：节点 n0 把同一份数据发给 n1、n2 等节点</translation>
        </message>
        <message>
            <source>nodes that take part, n0 included</source>
            <translation>参与的节点数，包括 n0</translation>
        </message>
        <message>
            <source>bytes that every node gets</source>
            <translation>每个节点收到的字节数</translation>
        </message>
        <message>
            <source>to all at once, each to the next, or along a binomial tree</source>
            <translation>同时发给所有节点、逐个接力，或沿二项树传递</translation>
        </message>
        <message>
            <source>pieces that are sent one after another</source>
            <translation>切成多少块依次发送</translation>
        </message>
        <message>
            <source>Rounds with a barrier, as many as news needs to cross a graph</source>
            <translation>每轮以屏障同步结束，直到消息传遍一张图</translation>
        </message>
        <message>
            <source>vertices of the graph</source>
            <translation>图的顶点数</translation>
        </message>
        <message>
            <source>how the vertices are joined</source>
            <translation>顶点的连接方式</translation>
        </message>
        <message>
            <source>further edges between random vertices</source>
            <translation>在顶点之间随机添加的边数</translation>
        </message>
        <message>
            <source>mean number of neighbours in a random graph</source>
            <translation>随机图中每个顶点的平均邻居数</translation>
        </message>
        <message>
            <source>tasks of a round</source>
            <translation>每轮的任务数</translation>
        </message>
        <message>
            <source>list schedulers</source>
            <translation>列表调度</translation>
        </message>
        <message>
            <source>clustering</source>
            <translation>任务聚簇</translation>
        </message>
        <message>
            <source>batch heuristics</source>
            <translation>批模式启发式</translation>
        </message>
        <message>
            <source>online policies</source>
            <translation>在线策略</translation>
        </message>
        <message>
            <source>searches</source>
            <translation>搜索</translation>
        </message>
        <message>
            <source>exact</source>
            <translation>精确求解</translation>
        </message>
        <message>
            <source>choosers among others</source>
            <translation>从多种调度器中择优</translation>
        </message>
        <message>
            <source>baselines</source>
            <translation>基线</translation>
        </message>
        <message>
            <source>online: ready tasks in queue order to the lowest-numbered idle node</source>
            <translation>在线：就绪任务按排队次序放到编号最小的空闲节点</translation>
        </message>
        <message>
            <source>a task that fits no idle node holds back those behind it</source>
            <translation>放不进任何空闲节点的任务会挡住排在后面的任务</translation>
        </message>
        <message>
            <source>online: the ready task of lowest index to the lowest-numbered idle node</source>
            <translation>在线：编号最小的就绪任务放到编号最小的空闲节点</translation>
        </message>
        <message>
            <source>task i on node i mod n, in index order on each node</source>
            <translation>任务 i 放在节点 i mod n，各节点按编号次序执行</translation>
        </message>
        <message>
            <source>a node drawn uniformly for each task, in ready order</source>
            <translation>按就绪次序，为每个任务等概率地随机选一个节点</translation>
        </message>
        <message>
            <source>everything on the fastest node: the lower bar for every other</source>
            <translation>全部放在最快的节点：其他调度器至少要胜过它</translation>
        </message>
        <message>
            <source>tasks by decreasing upward rank, each to the node of earliest finish</source>
            <translation>按向上秩从大到小，各放到能最早完成它的节点</translation>
        </message>
        <message>
            <source>mean transfer time. pairs: mean over pairs of nodes of latency + bytes / bandwidth; bandwidth: mean latency + bytes / mean bandwidth, as the paper has it. They differ where links do</source>
            <translation>平均传输时间。pairs：各节点对的“延迟 + 字节数 / 带宽”的平均值；bandwidth：平均延迟 + 字节数 / 平均带宽，即论文中的公式。链路不同时两者不同</translation>
        </message>
        <message>
            <source>use idle gaps between tasks already placed</source>
            <translation>可插入已分配任务之间的空闲时段</translation>
        </message>
        <message>
            <source>the critical path on one node, other tasks to the node of earliest finish</source>
            <translation>关键路径放在一个节点，其他任务各放到能最早完成它的节点</translation>
        </message>
        <message>
            <source>earliest finish plus an optimistic estimate of what follows</source>
            <translation>最早完成时间加上对后续任务的乐观估计</translation>
        </message>
        <message>
            <source>optimistic costs with the real link instead of the mean transfer</source>
            <translation>乐观代价用真实链路而非平均传输时间</translation>
        </message>
        <message>
            <source>of the ready tasks the one that can finish first, on that node</source>
            <translation>就绪任务中能最先完成的那个，放在对应节点</translation>
        </message>
        <message>
            <source>newly ready tasks join at once, or when all ready before them are placed</source>
            <translation>新就绪的任务立即加入，或等之前就绪的任务全部分配后再加入</translation>
        </message>
        <message>
            <source>of the ready tasks the one whose earliest finish is latest, on that node</source>
            <translation>就绪任务中最早完成时间最晚的那个，放在对应节点</translation>
        </message>
        <message>
            <source>HEFT that chooses the node by the finish of the task's children</source>
            <translation>按后继任务的完成时间选择节点的 HEFT</translation>
        </message>
        <message>
            <source>the ready task and node of greatest dynamic level</source>
            <translation>动态级最大的就绪任务与节点</translation>
        </message>
        <message>
            <source>the ready task and node of earliest start; poor on nodes of different speed</source>
            <translation>开始最早的就绪任务与节点；节点速度不同时效果差</translation>
        </message>
        <message>
            <source>highest static level first, to the node of earliest start</source>
            <translation>静态级最高者优先，放到开始最早的节点</translation>
        </message>
        <message>
            <source>smallest latest start time first, to the node of earliest start</source>
            <translation>最迟开始时间最小者优先，放到开始最早的节点</translation>
        </message>
        <message>
            <source>best imaginary level: the task and node by the makespan they imply</source>
            <translation>最佳虚拟级：按由此推出的完工时间选择任务与节点</translation>
        </message>
        <message>
            <source>HEFT with the deviation of a task's times in place of their mean, no duplication</source>
            <translation>以任务时间的偏差代替均值的 HEFT，不复制任务</translation>
        </message>
        <message>
            <source>level by level, the task of largest rounded rank first</source>
            <translation>逐层进行，取整后秩最大的任务优先</translation>
        </message>
        <message>
            <source>critical tasks in order, each after its parents</source>
            <translation>关键任务依次进行，各排在前驱之后</translation>
        </message>
        <message>
            <source>index order, each task to the node available first</source>
            <translation>按编号次序，各任务放到最先可用的节点</translation>
        </message>
        <message>
            <source>index order, each task to the node that computes it fastest</source>
            <translation>按编号次序，各任务放到计算它最快的节点</translation>
        </message>
        <message>
            <source>index order, each task to the node of earliest finish</source>
            <translation>按编号次序，各放到能最早完成它的节点</translation>
        </message>
        <message>
            <source>the ready task that would lose most without its best node</source>
            <translation>失去最佳节点损失最大的就绪任务</translation>
        </message>
        <message>
            <source>one task at a time, or one task a node in every pass</source>
            <translation>每次一个任务，或每轮每个节点一个任务</translation>
        </message>
        <message>
            <source>the shorter of the plans of min-min and max-min</source>
            <translation>min-min 与 max-min 的调度方案中较短的一个</translation>
        </message>
        <message>
            <source>pairs of ready task and node drawn among those that lengthen the plan least; the best of several plans</source>
            <translation>在使方案增长最少的（就绪任务，节点）对中随机选取；取多个方案中最好的</translation>
        </message>
        <message>
            <source>how much worse than the best a pair may be: 0 = as good, 1 = any</source>
            <translation>选取的一对最多可以比最好的差多少：0 = 一样好，1 = 任意</translation>
        </message>
        <message>
            <source>plans drawn, of which the shortest is kept</source>
            <translation>随机生成多少个方案，保留最短的</translation>
        </message>
        <message>
            <source>HLFET that fills the hole before a task with ready tasks</source>
            <translation>用就绪任务填补任务前空闲时段的 HLFET</translation>
        </message>
        <message>
            <source>dynamic level with what the main child needs and what is lost without the preferred node</source>
            <translation>动态级，计入主要后继任务的需要，以及失去首选节点的损失</translation>
        </message>
        <message>
            <source>count what the child that receives most data needs from each node (DL2)</source>
            <translation>计入接收数据最多的后继任务对各节点的需要（DL2）</translation>
        </message>
        <message>
            <source>raise tasks that would lose most without their preferred node</source>
            <translation>提升失去首选节点损失最大的任务</translation>
        </message>
        <message>
            <source>groups of independent tasks by rank_u, balanced by moving tasks off the node that ends last</source>
            <translation>按 rank_u 分成相互独立的任务组，再从最后结束的节点移走任务，使负载均衡</translation>
        </message>
        <message>
            <source>highest bottom level first, on the node idle first or the one its last message comes from</source>
            <translation>底层级最高者优先，放在最先空闲的节点或最后一条消息来自的节点</translation>
        </message>
        <message>
            <source>ready tasks kept in order, the rest waits in a queue; 0 = as many as nodes</source>
            <translation>保持有序的就绪任务数，其余的排队等待；0 = 与节点数相同</translation>
        </message>
        <message>
            <source>ETF found in two candidates instead of all pairs</source>
            <translation>只看两个候选而非所有对的 ETF</translation>
        </message>
        <message>
            <source>dominant sequence clusters, mapped to the nodes there are</source>
            <translation>主导序列聚簇（DSC），再把各簇映射到现有节点</translation>
        </message>
        <message>
            <source>list-based load balancing, or the cluster of most work first to the least loaded node</source>
            <translation>基于列表的负载均衡，或计算量最大的簇优先放到负载最小的节点</translation>
        </message>
        <message>
            <source>earliest finish plus a predicted cost of what follows; parents of many children first</source>
            <translation>最早完成时间加上预测的后续代价；后继多的任务优先</translation>
        </message>
        <message>
            <source>online: the ready task of greatest key to an idle node</source>
            <translation>在线：键值最大的就绪任务放到空闲节点</translation>
        </message>
        <message>
            <source>longest path to an exit with mean transfers, with transfers at mean bandwidth, or without transfers</source>
            <translation>到出口的最长路径：用平均传输时间、按平均带宽的传输，或不计传输</translation>
        </message>
        <message>
            <source>the idle node of lowest number, or where the task would finish first</source>
            <translation>编号最小的空闲节点，或任务最先完成的节点</translation>
        </message>
        <message>
            <source>online: first come first served, to the one of d drawn nodes that has most free cores</source>
            <translation>在线：先来先服务，放到随机选取的 d 个节点中空闲核心最多的一个</translation>
        </message>
        <message>
            <source>nodes drawn for every task among those it fits</source>
            <translation>为每个任务随机选取多少个放得下它的节点</translation>
        </message>
        <message>
            <source>online: tasks stay where their parents ran until an idle node steals them</source>
            <translation>在线：任务留在前驱运行过的节点，直到空闲节点来窃取</translation>
        </message>
        <message>
            <source>steal half of the victim's tasks instead of one</source>
            <translation>窃取对方一半的任务，而不是一个</translation>
        </message>
        <message>
            <source>steal where the task has most bytes on the thief instead of from a drawn node</source>
            <translation>窃取在窃取者上数据最多的任务，而不是随机选一个节点去窃取</translation>
        </message>
        <message>
            <source>online: a node passes a few times before it takes a task whose data is elsewhere</source>
            <translation>在线：节点先放弃几次机会，才接受数据在别处的任务</translation>
        </message>
        <message>
            <source>chances in a row to pass over before a task runs anywhere</source>
            <translation>连续放弃多少次机会后，任务可以在任意节点运行</translation>
        </message>
        <message>
            <source>list scheduling by independent switches; HEFT, CPOP, HLFET, MCT and others are points of it</source>
            <translation>由相互独立的选项组成的列表调度；HEFT、CPOP、HLFET、MCT 等各是一种组合</translation>
        </message>
        <message>
            <source>which ready task goes first: the greatest upward rank, rank by mean bandwidth, path through the task, static level, rank by deviation, smallest latest start, mean optimistic cost, or the lowest index</source>
            <translation>哪个就绪任务优先：最大的向上秩、按平均带宽的秩、经过任务的路径、静态级、按偏差的秩、最小的最迟开始时间、平均乐观代价，或最小编号</translation>
        </message>
        <message>
            <source>which node it gets: earliest finish, earliest start, or least compute time</source>
            <translation>放到哪个节点：最早完成、最早开始，或计算时间最短</translation>
        </message>
        <message>
            <source>tasks of the critical path on the node that runs all of it soonest</source>
            <translation>关键路径上的任务放在能最快执行整条路径的节点</translation>
        </message>
        <message>
            <source>of the first two ready tasks the one that would lose more on its second-best node</source>
            <translation>前两个就绪任务中，放到次优节点损失更大的那个</translation>
        </message>
        <message>
            <source>the shortest schedule, or the gap that is left when the budget is spent; for small graphs</source>
            <translation>求最短的调度方案；预算用完时给出剩余差距；适用于小图</translation>
        </message>
        <message>
            <source>states to look at, at most; all are remembered, some 50 bytes each (a million, fewer for larger graphs)</source>
            <translation>最多查看多少个状态；全部记在内存里，每个约 50 字节（一百万；较大的图更少）</translation>
        </message>
        <message>
            <source>from HEFT's plan by random steps, longer plans taken less and less often</source>
            <translation>模拟退火：从 HEFT 的方案出发随机改动，越往后越少接受更长的方案</translation>
        </message>
        <message>
            <source>plans to decode, HEFT's among them (2000, fewer for more than 10000 tasks)</source>
            <translation>要解码的方案数，含 HEFT 的方案（2000；超过 10000 个任务时更少）</translation>
        </message>
        <message>
            <source>processor time to search for; the plan then depends on the machine, with a budget alone it does not</source>
            <translation>搜索所用的处理器时间；此时方案取决于机器；只给 budget 时与机器无关</translation>
        </message>
        <message>
            <source>temperature at the start, in parts of HEFT's makespan</source>
            <translation>起始温度，以 HEFT 完工时间为单位</translation>
        </message>
        <message>
            <source>temperature at the end, in parts of HEFT's makespan</source>
            <translation>结束温度，以 HEFT 完工时间为单位</translation>
        </message>
        <message>
            <source>from HEFT's plan to the best of some neighbours, never straight back</source>
            <translation>禁忌搜索：从 HEFT 的方案出发，每步取若干邻近方案中最好的，不立即退回</translation>
        </message>
        <message>
            <source>plans drawn in a round, of which the shortest is taken</source>
            <translation>每轮随机生成多少个方案，取最短的</translation>
        </message>
        <message>
            <source>rounds during which a move may not be taken back</source>
            <translation>一次改动在多少轮内不得撤回</translation>
        </message>
        <message>
            <source>generations of plans that cross and mutate, HEFT's in the first</source>
            <translation>遗传算法：方案逐代交叉、变异，第一代含 HEFT 的方案</translation>
        </message>
        <message>
            <source>plans in a generation</source>
            <translation>每一代的方案数</translation>
        </message>
        <message>
            <source>how likely a child takes a random step</source>
            <translation>子代随机改动一步的概率</translation>
        </message>
        <message>
            <source>plans constructed half greedily, each improved until nothing helps</source>
            <translation>半贪心地构造方案，逐个改进到无法再改进</translation>
        </message>
        <message>
            <source>how far from the best a choice may be: 0 = the best, 1 = any</source>
            <translation>每次选择最多可以离最好的多远：0 = 最好，1 = 任意</translation>
        </message>
        <message>
            <source>steps in a row that do not help, before the next plan is constructed</source>
            <translation>连续多少步没有改进后，构造下一个方案</translation>
        </message>
        <message>
            <source>plans with every candidate and takes the shortest plan</source>
            <translation>让每个候选调度器各做一个方案，取最短的</translation>
        </message>
        <message>
            <source>candidates as in heft+cpop+peft[links=true]; all = every static scheduler that does not search</source>
            <translation>候选，如 heft+cpop+peft[links=true]；all = 所有不搜索的静态调度器</translation>
        </message>
        <message>
            <source>learns on this very instance, with noisy costs, which candidate stands noise best</source>
            <translation>就在这个算例上给代价加噪声，试出哪个候选调度器最抗干扰</translation>
        </message>
        <message>
            <source>how the candidate to try next is chosen</source>
            <translation>如何选择下一个要试的候选</translation>
        </message>
        <message>
            <source>candidates; all = every static scheduler that does not search</source>
            <translation>候选；all = 所有不搜索的静态调度器</translation>
        </message>
        <message>
            <source>trial plans before the one that counts</source>
            <translation>正式方案之前试做多少个方案</translation>
        </message>
        <message>
            <source>sigma of the log-normal factor on every task's estimated time in a trial</source>
            <translation>试做时每个任务估计时间所乘对数正态因子的 σ</translation>
        </message>
        <message>
            <source>task i on worker i mod n; index order on each node</source>
            <translation>任务 i 放在工作节点 i mod n；各节点按编号次序</translation>
        </message>
        <message>
            <source>a node drawn uniformly; ready order</source>
            <translation>等概率地随机选一个节点；按就绪次序</translation>
        </message>
        <message>
            <source>everything on the node that needs least time for all tasks; ready order</source>
            <translation>全部放在执行所有任务最快的节点；按就绪次序</translation>
        </message>
        <message>
            <source>the ready task of largest basic imaginary makespan (BIM); the node of smallest revised BIM</source>
            <translation>基本虚拟完工时间（BIM）最大的就绪任务；修正 BIM 最小的节点</translation>
        </message>
        <message>
            <source>highest rank_u + rank_d first; tasks of the critical path on the node that runs all of it soonest, others on the node of smallest EFT</source>
            <translation>rank_u + rank_d 最大者优先；关键路径上的任务放在能最快执行整条路径的节点，其余放在 EFT 最小的节点</translation>
        </message>
        <message>
            <source>no local task for the node, and passed over often enough: the first of the queue</source>
            <translation>该节点没有本地任务，且已放弃足够多次：取队首任务</translation>
        </message>
        <message>
            <source>the first of the queue whose data is on the node</source>
            <translation>队列中数据在该节点上的第一个任务</translation>
        </message>
        <message>
            <source>clusters by DSC; the node idle first takes its own ready task or that of a new cluster, whichever starts earlier</source>
            <translation>按 DSC 聚簇；最先空闲的节点取自己的就绪任务或新簇的任务，以开始较早者为准</translation>
        </message>
        <message>
            <source>clusters by DSC, the largest first to the node of least work; highest bottom level first</source>
            <translation>按 DSC 聚簇，最大的簇优先放到计算量最小的节点；底层级最高者优先</translation>
        </message>
        <message>
            <source>the ready task and node of earliest start, the higher static level on ties; speed does not count</source>
            <translation>开始最早的就绪任务与节点，相同时静态级较高者；不计速度</translation>
        </message>
        <message>
            <source>highest bottom level first; the earlier start on the node idle first or the node the last message comes from</source>
            <translation>底层级最高者优先；在最先空闲的节点与最后消息来自的节点中取开始较早者</translation>
        </message>
        <message>
            <source>ready task of lowest index; the idle node of lowest number</source>
            <translation>编号最小的就绪任务；编号最小的空闲节点</translation>
        </message>
        <message>
            <source>first task of the queue; the idle node of lowest number</source>
            <translation>队首任务；编号最小的空闲节点</translation>
        </message>
        <message>
            <source>the ready task and node of earliest start: on the sender of its last message, or on the node idle first</source>
            <translation>开始最早的就绪任务与节点：在最后消息的发送节点，或最先空闲的节点</translation>
        </message>
        <message>
            <source>the ready task and node of greatest generalised dynamic level</source>
            <translation>广义动态级最大的就绪任务与节点</translation>
        </message>
        <message>
            <source>groups of independent tasks by rank_u; each to its soonest completion, then moved off the node that completes last</source>
            <translation>按 rank_u 分成独立任务组；各放到最早完成处，再从最后完成的节点移走</translation>
        </message>
        <message>
            <source>critical tasks in order, their unlisted parents before them; the node of smallest EFT, gaps included</source>
            <translation>关键任务依次进行，未列出的前驱排在前面；放到 EFT 最小的节点，可插入空闲时段</translation>
        </message>
        <message>
            <source>highest rank_u first; the node of smallest EFT, gaps included</source>
            <translation>rank_u 最大者优先，放到 EFT 最小的节点，可插入空闲时段</translation>
        </message>
        <message>
            <source>highest rank_u first; the node of smallest EFT behind its last task</source>
            <translation>rank_u 最大者优先，排在节点最后一个任务之后，放到 EFT 最小的节点</translation>
        </message>
        <message>
            <source>highest upward rank by deviation of times first; the node of smallest EFT, gaps included</source>
            <translation>按时间偏差计算的向上秩最大者优先，放到 EFT 最小的节点，可插入空闲时段</translation>
        </message>
        <message>
            <source>of the ready tasks the highest static level first; the node of earliest start</source>
            <translation>就绪任务中静态级最高者优先；开始最早的节点</translation>
        </message>
        <message>
            <source>index order; the node available first, whatever the task takes there</source>
            <translation>按编号次序；最先可用的节点，不论任务在那里耗时多少</translation>
        </message>
        <message>
            <source>index order; the node that computes the task fastest, however loaded</source>
            <translation>按编号次序；计算该任务最快的节点，不论负载</translation>
        </message>
        <message>
            <source>index order; the node of smallest EFT</source>
            <translation>按编号次序；EFT 最小的节点</translation>
        </message>
        <message>
            <source>of the ready tasks the highest mean predicted cost x children first; the node of smallest EFT + what is predicted to follow</source>
            <translation>就绪任务中“平均预测代价 × 后继任务数”最大者优先，放到“EFT + 预测的后续代价”最小的节点</translation>
        </message>
        <message>
            <source>highest static level first, to the node of earliest start; then ready tasks into the hole before it</source>
            <translation>静态级最高者优先，放到开始最早的节点；再用就绪任务填补它前面的空闲时段</translation>
        </message>
        <message>
            <source>highest rank_u first; the node that lets the task's children finish soonest</source>
            <translation>rank_u 最大者优先，放到使后继任务最早完成的节点</translation>
        </message>
        <message>
            <source>smallest latest start time (ALAP) first; the node of earliest start, gaps included</source>
            <translation>最迟开始时间（ALAP）最小者优先，放到开始最早的节点，可插入空闲时段</translation>
        </message>
        <message>
            <source>the ready task and node of smallest EFT</source>
            <translation>EFT 最小的就绪任务与节点</translation>
        </message>
        <message>
            <source>the ready task whose best EFT is largest, on its best node</source>
            <translation>最佳 EFT 最大的就绪任务，放在它的最佳节点</translation>
        </message>
        <message>
            <source>the ready task of highest priority; the node of smallest EFT</source>
            <translation>优先级最高的就绪任务；EFT 最小的节点</translation>
        </message>
        <message>
            <source>the ready task of highest priority; the node of smallest EST</source>
            <translation>优先级最高的就绪任务；EST 最小的节点</translation>
        </message>
        <message>
            <source>the ready task of highest priority; the node that computes it fastest</source>
            <translation>优先级最高的就绪任务；计算它最快的节点</translation>
        </message>
        <message>
            <source>of the ready tasks the highest mean OCT first; the node of smallest EFT + OCT</source>
            <translation>就绪任务中平均 OCT 最高者优先；EFT + OCT 最小的节点</translation>
        </message>
        <message>
            <source>level by level, highest rank first, the shorter task on ties; the node of smallest EFT, gaps included</source>
            <translation>逐层进行，秩最大者优先，相同时取较短者；放到 EFT 最小的节点，可插入空闲时段</translation>
        </message>
        <message>
            <source>first task of the queue; of some drawn nodes the one with most free cores</source>
            <translation>队首任务；随机选取的若干节点中空闲核心最多的一个</translation>
        </message>
        <message>
            <source>the ready task of greatest key; the idle node where it finishes first</source>
            <translation>键值最大的就绪任务；最先完成它的空闲节点</translation>
        </message>
        <message>
            <source>the ready task of greatest key; the idle node of lowest number</source>
            <translation>键值最大的就绪任务；编号最小的空闲节点</translation>
        </message>
        <message>
            <source>in a pass every ready task bids for its node of smallest EFT, a node keeps the bid that would suffer most</source>
            <translation>每轮中，各就绪任务竞争自己 EFT 最小的节点，节点留下损失最大的那个</translation>
        </message>
        <message>
            <source>the ready task that would suffer most without its best node; the node of smallest EFT</source>
            <translation>失去最佳节点损失最大的就绪任务；EFT 最小的节点</translation>
        </message>
        <message>
            <source>a pair of ready task and node drawn among those that lengthen the plan least</source>
            <translation>在使方案增长最少的（就绪任务，节点）对中随机选取</translation>
        </message>
        <message>
            <source>the bottom of the node's own deque</source>
            <translation>节点自己的双端队列底部的任务</translation>
        </message>
        <message>
            <source>as the script decides</source>
            <translation>由脚本决定</translation>
        </message>
        <message>
            <source>stolen from the top of a drawn deque</source>
            <translation>从随机选取的双端队列顶部窃取</translation>
        </message>
        <message>
            <source>stolen from the top of the deque whose task has most bytes here</source>
            <translation>从双端队列顶部窃取，选在此节点上数据最多的任务</translation>
        </message>
        <message>
            <source>min-min is the shorter</source>
            <translation>min-min 较短</translation>
        </message>
        <message>
            <source>max-min is the shorter</source>
            <translation>max-min 较短</translation>
        </message>
        <message>
            <source>part of the shortest schedule of some heuristics; too large to search</source>
            <translation>属于若干启发式方案中最短的一个；规模太大，无法搜索</translation>
        </message>
        <message>
            <source>dynamic level</source>
            <translation>动态级</translation>
        </message>
        <message>
            <source>- dynamic level</source>
            <translation>−动态级</translation>
        </message>
        <message>
            <source>available</source>
            <translation>可用时刻</translation>
        </message>
        <message>
            <source>compute time</source>
            <translation>计算时间</translation>
        </message>
        <message>
            <source>At %1 %2 was proposed and refused: it had no room.</source>
            <translation>%1 时曾提议放到 %2，遭到拒绝：那里没有空位。</translation>
        </message>
        <message>
            <source>At %1 %2 was proposed and refused: it was down.</source>
            <translation>%1 时曾提议放到 %2，遭到拒绝：该节点已宕机。</translation>
        </message>
        <message>
            <source>At %1 %2 was proposed and refused: it can never run this task.</source>
            <translation>%1 时曾提议放到 %2，遭到拒绝：该节点永远无法运行这个任务。</translation>
        </message>
        <message>
            <source>It runs only on %1.</source>
            <translation>它只能在 %1 上运行。</translation>
        </message>
        <message>
            <source>It runs only on nodes that answer to one of %1: %2.</source>
            <translation>它只能在名称、标签或所属组为 %1 之一的节点上运行：%2。</translation>
        </message>
        <message>
            <source>It runs only in %1: %2.</source>
            <translation>它只能在 %1 中运行：%2。</translation>
        </message>
        <message>
            <source>It runs only on nodes with the label %1: %2.</source>
            <translation>它只能在带有标签 %1 的节点上运行：%2。</translation>
        </message>
        <message>
            <source>It runs only near %1, which %2 makes.</source>
            <translation>它只能在 %1 附近运行，该数据由 %2 产生。</translation>
        </message>
        <message>
            <source>At %1 a node was proposed and refused that does not compute.</source>
            <translation>%1 时曾提议放到一个不做计算的节点，遭到拒绝。</translation>
        </message>
        <message>
            <source>At %1 %2 was proposed and refused: the task was not waiting for a node.</source>
            <translation>%1 时曾提议放到 %2，遭到拒绝：任务当时并不在等待节点。</translation>
        </message>
        <message>
            <source>Its inputs were there at %1; it waited until %2 for a core of %3, which %4 left then.</source>
            <translation>输入在 %1 时到齐；它等到 %2，直到 %4 让出 %3 的核心。</translation>
        </message>
        <message>
            <source>Its inputs were there at %1; it waited until %2 for a core of %3.</source>
            <translation>输入在 %1 时到齐；它等到 %2 才得到 %3 的核心。</translation>
        </message>
        <message>
            <source>Its inputs were there at %1; it waited until %2 for memory of %3, which %4 left then.</source>
            <translation>输入在 %1 时到齐；它等到 %2，直到 %4 让出 %3 的内存。</translation>
        </message>
        <message>
            <source>Its inputs were there at %1; it waited until %2 for memory of %3.</source>
            <translation>输入在 %1 时到齐；它等到 %2 才得到 %3 的内存。</translation>
        </message>
        <message>
            <source>Its inputs were there at %1; it waited until %2 for an accelerator of %3, which %4 left then.</source>
            <translation>输入在 %1 时到齐；它等到 %2，直到 %4 让出 %3 的加速器。</translation>
        </message>
        <message>
            <source>Its inputs were there at %1; it waited until %2 for an accelerator of %3.</source>
            <translation>输入在 %1 时到齐；它等到 %2 才得到 %3 的加速器。</translation>
        </message>
        <message>
            <source>It waited from %1 until %3 was back at %2.</source>
            <translation>它从 %1 等到 %2，直到 %3 恢复。</translation>
        </message>
        <message>
            <source>Its inputs were there at %1; it waited until %2 for its turn on %3: %4 went first.</source>
            <translation>输入在 %1 时到齐；它等到 %2 才在 %3 上轮到：%4 排在前面。</translation>
        </message>
        <message>
            <source>Its inputs were there at %1; it waited until %2 for its turn on %3.</source>
            <translation>输入在 %1 时到齐；它等到 %2 才在 %3 上轮到。</translation>
        </message>
        <message>
            <source>It is released at %1; nobody may start it before.</source>
            <translation>它在 %1 时释放，在那之前不能开始。</translation>
        </message>
        <message>
            <source>At %1 it was given to %2.</source>
            <translation>%1 时分配到 %2。</translation>
        </message>
        <message>
            <source>At %1 it moved from %2 to %3 before it had begun.</source>
            <translation>%1 时，在开始之前从 %2 移到 %3。</translation>
        </message>
        <message>
            <source>It was ready at %1 and was given to %3 at %2.</source>
            <translation>它在 %1 时就绪，%2 时分配到 %3。</translation>
        </message>
        <message>
            <source>It was ready at %1 and was given to %3 at %2, when %4 left it.</source>
            <translation>它在 %1 时就绪，%2 时 %4 离开 %3，它分配到那里。</translation>
        </message>
        <message>
            <source>At %1 %2 went down and took the attempt with it that had begun at %3.</source>
            <translation>%1 时 %2 宕机，%3 开始的那次尝试随之丢失。</translation>
        </message>
        <message>
            <source>At %1 the attempt on %2 failed that had begun at %3.</source>
            <translation>%1 时，在 %2 上从 %3 开始的那次尝试失败。</translation>
        </message>
        <message>
            <source>At %1 another attempt began on %2, while the one on %3 still ran.</source>
            <translation>%1 时，%3 上的尝试还在执行，另一次尝试在 %2 上开始。</translation>
        </message>
        <message>
            <source>At %1 the attempt on %2 was stopped: the one on %3 was first.</source>
            <translation>%1 时，%2 上的尝试被停止：%3 上的尝试先完成。</translation>
        </message>
        <message>
            <source>At %1 %2 went down; the task stood there and had not begun.</source>
            <translation>%1 时 %2 宕机；任务在那里等待，还没有开始。</translation>
        </message>
        <message>
            <source>At %1 its output was lost with %2 and is still needed: it runs again.</source>
            <translation>%1 时它的输出随 %2 丢失，而且仍有用处：重新执行。</translation>
        </message>
        <message>
            <source>At %1 its output was lost with %2, and %3 still needs it: it runs again.</source>
            <translation>%1 时它的输出随 %2 丢失，而 %3 仍然需要：重新执行。</translation>
        </message>
        <message>
            <source>At %1 an input was lost with %2: it waits until that is made again.</source>
            <translation>%1 时一个输入随 %2 丢失：它要等输入重新生成。</translation>
        </message>
        <message>
            <source>At %1 an input was lost with %2: it waits until %3 has made it again.</source>
            <translation>%1 时一个输入随 %2 丢失：它要等 %3 重新生成输入。</translation>
        </message>
        <message>
            <source>At %1 all its attempts were used up.</source>
            <translation>%1 时所有尝试次数都已用尽。</translation>
        </message>
        <message>
            <source>after a failure, in the order of the plan: the live node where it would finish first, behind what waits there</source>
            <translation>故障之后，按方案中的次序，放到能最早完成它的在线节点，排在那里等待的任务之后</translation>
        </message>
        <message>
            <source>place in the plan</source>
            <translation>方案中的次序</translation>
        </message>
        <message>
            <source>static level</source>
            <translation>静态级</translation>
        </message>
        <message>
            <source>bottom level</source>
            <translation>底层级</translation>
        </message>
        <message>
            <source>latest start</source>
            <translation>最迟开始时间</translation>
        </message>
        <message>
            <source>mean OCT</source>
            <translation>平均 OCT</translation>
        </message>
        <message>
            <source>mean PCM x children</source>
            <translation>平均 PCM × 后继任务数</translation>
        </message>
        <message>
            <source>rank</source>
            <translation>秩</translation>
        </message>
        <message>
            <source>rank_u by deviation</source>
            <translation>按偏差计算的 rank_u</translation>
        </message>
        <message>
            <source>sufferage</source>
            <translation>次优节点的损失</translation>
        </message>
        <message>
            <source>shortest way through the task</source>
            <translation>经过任务的最短路径</translation>
        </message>
        <message>
            <source>place in Dask's order</source>
            <translation>Dask 次序中的位置</translation>
        </message>
        <message>
            <source>times passed on</source>
            <translation>转交次数</translation>
        </message>
        <message>
            <source>chances passed over</source>
            <translation>放弃的机会数</translation>
        </message>
        <message>
            <source>priority</source>
            <translation>优先级</translation>
        </message>
        <message>
            <source>latest EFT of a child</source>
            <translation>后继任务中最晚的 EFT</translation>
        </message>
        <message>
            <source>increase of the makespan</source>
            <translation>完工时间增量</translation>
        </message>
        <message>
            <source>- free cores</source>
            <translation>−空闲核心</translation>
        </message>
        <message>
            <source>node index</source>
            <translation>节点编号</translation>
        </message>
        <message>
            <source>not compared</source>
            <translation>未比较</translation>
        </message>
        <message>
            <source>bytes to fetch</source>
            <translation>要取的字节数</translation>
        </message>
        <message>
            <source>every transfer runs at its bottleneck as if it were alone; no contention</source>
            <translation>每次传输都像独占网络一样，按瓶颈链路的速率进行；没有争用</translation>
        </message>
        <message>
            <source>every link divides its bandwidth equally among the transfers on it</source>
            <translation>每条链路把带宽平均分给经过它的传输</translation>
        </message>
        <message>
            <source>max-min fair rates by progressive filling: no transfer can gain without a slower one losing</source>
            <translation>用逐步填充求最大最小公平速率：任何传输要加快，都会使更慢的传输变慢</translation>
        </message>
        <message>
            <source>TCP factors: none (equal shares, nothing added); cm02: as SimGrid's CM02 without cross-traffic; lv08: SimGrid's default (Velho, Legrand 2009); custom: shares by round-trip time, the factors below</source>
            <translation>TCP 因子：none（等分，不附加）；cm02：同 SimGrid 的 CM02，不计反向流量；lv08：SimGrid 默认（Velho, Legrand 2009）；custom：按往返时间分配，用下面的因子</translation>
        </message>
        <message>
            <source>start-up = factor x path latency (cm02 and custom 1, lv08 13.01)</source>
            <translation>启动时间 = 因子 × 路径延迟（cm02 与 custom 为 1，lv08 为 13.01）</translation>
        </message>
        <message>
            <source>part of a link's bandwidth that carries payload (cm02 and custom 1, lv08 0.97)</source>
            <translation>链路带宽中用于有效数据的部分（cm02 与 custom 为 1，lv08 为 0.97）</translation>
        </message>
        <message>
            <source>S: shares go with 1 / (path latency + sum of S / bandwidth) (cm02 and custom 0, lv08 20537 B)</source>
            <translation>S：份额正比于 1 /（路径延迟 + Σ S / 带宽）（cm02 与 custom 为 0，lv08 为 20537 B）</translation>
        </message>
        <message>
            <source>largest TCP window: no transfer is faster than window / round trip; 0 = no bound (cm02 and lv08 4194304 B, custom 0)</source>
            <translation>最大 TCP 窗口：传输不快于 窗口 / 往返时间；0 = 无限制（cm02 与 lv08 为 4194304 B，custom 为 0）</translation>
        </message>
        <message>
            <source>part of its rate that a transfer takes on the way back (cm02 and custom 0, lv08 0.05)</source>
            <translation>传输在反方向占用的速率比例（cm02 与 custom 为 0，lv08 为 0.05）</translation>
        </message>
        <message>
            <source>what a path without any latency weighs: 1 as in SimGrid, or the weight's formula, at least 1e-9</source>
            <translation>无延迟路径的权重：同 SimGrid 为 1，或按权重公式，至少 1e-9</translation>
        </message>
        <message>
            <source>bandwidth of a copy on one node, in B/s; 0 = what the platform says, and free inside a run</source>
            <translation>节点内复制的带宽，B/s；0 = 按平台所述，运行中不花时间</translation>
        </message>
        <message>
            <source>latency of a copy on one node, in s</source>
            <translation>节点内复制的延迟，s</translation>
        </message>
        <message>
            <source>added to the start of every transfer between nodes, in s</source>
            <translation>加到每次节点间传输开头的时间，s</translation>
        </message>
        <message>
            <source>compress every transfer between nodes, one core of its own at each end (level 1, Silesia corpus)</source>
            <translation>压缩每次节点间传输，两端各用一个专用核心（级别 1，Silesia 语料）</translation>
        </message>
        <message>
            <source>plain bytes / bytes on the wire</source>
            <translation>原始字节 / 线上字节</translation>
        </message>
        <message>
            <source>plain bytes a second, in B/s (custom: no bound)</source>
            <translation>每秒原始字节，B/s（custom：无限制）</translation>
        </message>
        <message>
            <source>pipelined: the slowest of compressing, sending, decompressing counts; sequential: one after the other</source>
            <translation>pipelined：取压缩、发送、解压中最慢者；sequential：依次进行</translation>
        </message>
        <message>
            <source>encrypt every transfer between nodes, cores of its own at each end</source>
            <translation>加密每次节点间传输，两端各用专用核心</translation>
        </message>
        <message>
            <source>bytes a second of one core, in B/s (4.2 to 4.7 GB/s)</source>
            <translation>一个核心每秒的字节，B/s（4.2 至 4.7 GB/s）</translation>
        </message>
        <message>
            <source>cores that encrypt at each end</source>
            <translation>每端用于加密的核心数</translation>
        </message>
        <message>
            <source>round trips before the first encrypted byte: TLS 1.3 takes 1, TLS 1.2 takes 2, a resumed one 0</source>
            <translation>首个加密字节之前的往返次数：TLS 1.3 为 1，TLS 1.2 为 2，恢复会话为 0</translation>
        </message>
        <message>
            <source>a task has its cores to itself; who finds none free waits</source>
            <translation>任务独占自己的核心；没有空闲核心时等待</translation>
        </message>
        <message>
            <source>processor sharing: the tasks on a node share its cores evenly, none gets more than its own</source>
            <translation>处理器共享：节点上的任务平均分享核心，任何任务得到的都不超过自己的核心数</translation>
        </message>
        <message>
            <source>tasks' cores a node takes at once for each core it has; 1 shares nothing</source>
            <translation>节点的每个核心同时接受多少个任务核心；1 表示不共享</translation>
        </message>
        <message>
            <source>every node on one switch, full-duplex links, an optional shared backbone</source>
            <translation>所有节点接一台交换机，全双工链路，可选共享主干</translation>
        </message>
        <message>
            <source>racks of nodes under one core switch, with oversubscribed uplinks</source>
            <translation>多个机架接一台核心交换机，上行带宽按收敛比缩小</translation>
        </message>
        <message>
            <source>a private link for every ordered pair of nodes</source>
            <translation>每个有序节点对各有一条专用链路</translation>
        </message>
        <message>
            <source>nodes around one switch as SimGrid's &lt;cluster&gt;: backbone, loopback, limiter, kinds of sharing</source>
            <translation>节点围绕一台交换机，同 SimGrid 的 &lt;cluster&gt;：主干、回环、限速、共享方式</translation>
        </message>
        <message>
            <source>racks whose leaf switch is cabled to every spine switch; flows spread over the spines</source>
            <translation>每个机架的叶交换机连到每台脊交换机；流量分散到各台脊交换机</translation>
        </message>
        <message>
            <source>levels of switches with full bisection: k^3/4 nodes of order k, or any shape as SimGrid's FAT_TREE</source>
            <translation>全对分带宽的多级交换机：k 阶有 k^3/4 个节点，或同 SimGrid 的 FAT_TREE 的任意形状</translation>
        </message>
        <message>
            <source>a grid of nodes that wraps around in every dimension, routed one dimension after the other</source>
            <translation>每个维度首尾相接的节点网格，逐维路由</translation>
        </message>
        <message>
            <source>groups of chassis of routers; every two groups share one long cable; minimal routes</source>
            <translation>路由器装在机箱里，若干机箱为一组；任意两组之间有一条长链路；按最短路径路由</translation>
        </message>
        <message>
            <source>two groups of nodes on either side of one narrow cable; the storage node stands on the right</source>
            <translation>两组节点之间只有一条低带宽链路；存储节点在右侧</translation>
        </message>
        <message>
            <source>regions of nodes joined by long cables; routes take the way of least latency; storage stands in region 0</source>
            <translation>多个区域由长距离链路相连；路由选延迟最小的路径；存储在区域 0</translation>
        </message>
        <message>
            <source>slow devices behind thin uplinks, a fog node at every site, and a fast cloud behind a metro network</source>
            <translation>慢速设备经低带宽上行链路接入，每个站点一个雾节点，城域网另一端是快速的云</translation>
        </message>
        <message>
            <source>computing nodes</source>
            <translation>计算节点数</translation>
        </message>
        <message>
            <source>bandwidth of the backbone, B/s; 0 = no backbone</source>
            <translation>主干带宽，B/s；0 = 无主干</translation>
        </message>
        <message>
            <source>bandwidth all routes share, B/s; 0 = no backbone</source>
            <translation>所有路由共享的带宽，B/s；0 = 无主干</translation>
        </message>
        <message>
            <source>latency of the backbone, s</source>
            <translation>主干延迟，s</translation>
        </message>
        <message>
            <source>whether flows share the backbone</source>
            <translation>流是否共享主干</translation>
        </message>
        <message>
            <source>groups; at most as many as a chassis has routers</source>
            <translation>组数；不超过一个机箱的路由器数</translation>
        </message>
        <message>
            <source>chassis of a group</source>
            <translation>每组的机箱数</translation>
        </message>
        <message>
            <source>routers of a chassis</source>
            <translation>每个机箱的路由器数</translation>
        </message>
        <message>
            <source>nodes of a router</source>
            <translation>每台路由器的节点数</translation>
        </message>
        <message>
            <source>cables in parallel between two groups</source>
            <translation>两组之间并行的链路数</translation>
        </message>
        <message>
            <source>cables in parallel between two chassis</source>
            <translation>两个机箱之间并行的链路数</translation>
        </message>
        <message>
            <source>cables in parallel between two routers of a chassis</source>
            <translation>机箱内两台路由器之间并行的链路数</translation>
        </message>
        <message>
            <source>nodes on the left</source>
            <translation>左侧节点数</translation>
        </message>
        <message>
            <source>nodes on the right</source>
            <translation>右侧节点数</translation>
        </message>
        <message>
            <source>bandwidth of the cable between the sides, each direction, B/s</source>
            <translation>两侧之间链路的带宽，每方向，B/s</translation>
        </message>
        <message>
            <source>latency of the cable between the sides, s</source>
            <translation>两侧之间链路的延迟，s</translation>
        </message>
        <message>
            <source>sites, each with one fog node</source>
            <translation>站点数，各有一个雾节点</translation>
        </message>
        <message>
            <source>devices of a site</source>
            <translation>每个站点的设备数</translation>
        </message>
        <message>
            <source>nodes of the cloud</source>
            <translation>云节点数</translation>
        </message>
        <message>
            <source>speed of a device's core, flop/s</source>
            <translation>设备每个核心的速度，flop/s</translation>
        </message>
        <message>
            <source>cores of a device</source>
            <translation>设备的核心数</translation>
        </message>
        <message>
            <source>speed of a fog node's core, flop/s</source>
            <translation>雾节点每个核心的速度，flop/s</translation>
        </message>
        <message>
            <source>cores of a fog node</source>
            <translation>雾节点的核心数</translation>
        </message>
        <message>
            <source>speed of a cloud node's core, flop/s</source>
            <translation>云节点每个核心的速度，flop/s</translation>
        </message>
        <message>
            <source>cores of a cloud node</source>
            <translation>云节点的核心数</translation>
        </message>
        <message>
            <source>bandwidth from a device, B/s</source>
            <translation>设备上行带宽，B/s</translation>
        </message>
        <message>
            <source>bandwidth to a device, B/s</source>
            <translation>设备下行带宽，B/s</translation>
        </message>
        <message>
            <source>latency between a device and its site, s</source>
            <translation>设备与站点之间的延迟，s</translation>
        </message>
        <message>
            <source>bandwidth of a fog node, each direction, B/s</source>
            <translation>雾节点带宽，每方向，B/s</translation>
        </message>
        <message>
            <source>latency between a fog node and its site, s</source>
            <translation>雾节点与站点之间的延迟，s</translation>
        </message>
        <message>
            <source>bandwidth between a site and the cloud, each direction, B/s</source>
            <translation>站点与云之间的带宽，每方向，B/s</translation>
        </message>
        <message>
            <source>latency between a site and the cloud, s</source>
            <translation>站点与云之间的延迟，s</translation>
        </message>
        <message>
            <source>bandwidth of a cloud node, each direction, B/s</source>
            <translation>云节点带宽，每方向，B/s</translation>
        </message>
        <message>
            <source>latency of a cloud node's link, s</source>
            <translation>云节点链路的延迟，s</translation>
        </message>
        <message>
            <source>how speeds vary around their tier's, drawn from the seed</source>
            <translation>各节点速度围绕本层速度的随机分布，由随机种子决定</translation>
        </message>
        <message>
            <source>uniform: speed times 1 - spread to 1 + spread; log-normal: sigma</source>
            <translation>uniform：速度乘以 1 - spread 到 1 + spread；log-normal：σ</translation>
        </message>
        <message>
            <source>which of equal ways up a flow takes: by a hash of its ends, or by its destination</source>
            <translation>有多条等价的上行路径时流走哪一条：按两端的散列，或按目的地</translation>
        </message>
        <message>
            <source>ports of a switch, even; k pods, k^3/4 nodes</source>
            <translation>交换机端口数，偶数；k 个 pod，k^3/4 个节点</translation>
        </message>
        <message>
            <source>children;parents;cables of the levels, as 4x4;1x2;1x2; replaces k</source>
            <translation>各级的下级数、上级数与链路数，以 ';' 分隔，如 4x4;1x2;1x2；取代 k</translation>
        </message>
        <message>
            <source>leaf switches, one a rack</source>
            <translation>叶交换机数，每个机架一台</translation>
        </message>
        <message>
            <source>nodes of a leaf</source>
            <translation>每台叶交换机的节点数</translation>
        </message>
        <message>
            <source>spine switches</source>
            <translation>脊交换机数</translation>
        </message>
        <message>
            <source>bandwidth of a leaf's nodes over bandwidth of its uplinks</source>
            <translation>收敛比：叶交换机下节点总带宽与上行带宽之比</translation>
        </message>
        <message>
            <source>latency between leaf and spine, s</source>
            <translation>叶交换机与脊交换机之间的延迟，s</translation>
        </message>
        <message>
            <source>bandwidth of a pair's link, B/s</source>
            <translation>每对节点间链路的带宽，B/s</translation>
        </message>
        <message>
            <source>latency of a pair's link, s</source>
            <translation>每对节点间链路的延迟，s</translation>
        </message>
        <message>
            <source>cores (slots) of a node</source>
            <translation>节点的核心（槽位）数</translation>
        </message>
        <message>
            <source>speed of one core, flop/s</source>
            <translation>每个核心的速度，flop/s</translation>
        </message>
        <message>
            <source>speeds of the nodes in order, separated by ';' and repeated as needed; replaces speed</source>
            <translation>各节点依次的速度，以 ';' 分隔，不够时循环使用；取代 speed</translation>
        </message>
        <message>
            <source>how speeds vary around speed, drawn from the seed</source>
            <translation>各节点速度围绕 speed 的随机分布，由随机种子决定</translation>
        </message>
        <message>
            <source>memory of a node, B; 0 = unlimited</source>
            <translation>节点内存，B；0 = 不限</translation>
        </message>
        <message>
            <source>accelerators of kind gpu on a node</source>
            <translation>每个节点上 gpu 类加速器的个数</translation>
        </message>
        <message>
            <source>speed of one gpu, flop/s</source>
            <translation>每个 gpu 的速度，flop/s</translation>
        </message>
        <message>
            <source>bandwidth between a node and one gpu, B/s; 0 = copies are free</source>
            <translation>节点与一个 gpu 之间的带宽，B/s；0 = 复制不花时间</translation>
        </message>
        <message>
            <source>time a gpu needs before it runs another kind of task, s</source>
            <translation>gpu 改换任务类别前需要的时间，s</translation>
        </message>
        <message>
            <source>a storage node that holds the workflow's inputs</source>
            <translation>存放工作流输入的存储节点</translation>
        </message>
        <message>
            <source>bandwidth of the storage node's link, B/s; 0 = as the nodes'</source>
            <translation>存储节点链路的带宽，B/s；0 = 与节点相同</translation>
        </message>
        <message>
            <source>bandwidth of a node's link, each direction, B/s</source>
            <translation>节点链路的带宽，每方向，B/s</translation>
        </message>
        <message>
            <source>latency of a node's link, s; a route crosses two</source>
            <translation>节点链路的延迟，s；一条路由经过两条</translation>
        </message>
        <message>
            <source>split-duplex: directions apart; shared: both directions share; fatpipe: every flow gets all</source>
            <translation>split-duplex：两方向分开；shared：两方向共享；fatpipe：每个流得到全部</translation>
        </message>
        <message>
            <source>bandwidth of a node to itself, B/s; 0 = copies on a node cost nothing</source>
            <translation>节点到自身的带宽，B/s；0 = 节点内复制不花时间</translation>
        </message>
        <message>
            <source>latency of a node to itself, s</source>
            <translation>节点到自身的延迟，s</translation>
        </message>
        <message>
            <source>bandwidth that a node or switch passes both ways together, B/s; 0 = no limit</source>
            <translation>节点或交换机双向合计通过的带宽，B/s；0 = 不限</translation>
        </message>
        <message>
            <source>sizes of the dimensions; the first varies fastest</source>
            <translation>各维度的大小；第一维变化最快</translation>
        </message>
        <message>
            <source>racks</source>
            <translation>机架数</translation>
        </message>
        <message>
            <source>nodes of a rack</source>
            <translation>每个机架的节点数</translation>
        </message>
        <message>
            <source>bandwidth of a rack's nodes over bandwidth of its uplink</source>
            <translation>收敛比：机架内节点总带宽与上行带宽之比</translation>
        </message>
        <message>
            <source>latency of a rack's uplink, s; a route between racks crosses two</source>
            <translation>机架上行链路的延迟，s；机架间路由经过两条</translation>
        </message>
        <message>
            <source>regions</source>
            <translation>区域数</translation>
        </message>
        <message>
            <source>nodes of a region</source>
            <translation>每个区域的节点数</translation>
        </message>
        <message>
            <source>one-way latencies between regions 0-1, 0-2, ..., 1-2, ..., separated by ';', repeated as needed</source>
            <translation>区域 0-1、0-2、…、1-2、… 之间的单向延迟，以 ';' 分隔，不够时循环使用</translation>
        </message>
        <message>
            <source>bandwidths in the same order, each direction; 0 = no cable between the two</source>
            <translation>同样次序的带宽，每方向；0 = 两者之间没有链路</translation>
        </message>
        <message>
            <source>Outputs go to other tasks too, not to one collector.</source>
            <translation>输出也送往其他任务，而不是只送往一个收集节点。</translation>
        </message>
        <message>
            <source>named systems</source>
            <translation>真实系统的调度器</translation>
        </message>
        <message>
            <source>online: Dask distributed - to a holder of an input that would start it first, roots held back, idle workers steal</source>
            <translation>在线：Dask distributed，交给持有输入且能最早开始的工作进程；根任务暂缓分发，空闲的工作进程窃取任务</translation>
        </message>
        <message>
            <source>sets what is not given: 2022.8 has saturation inf and steals every 100 ms</source>
            <translation>决定未给出的参数：2022.8 的饱和度为 inf，每 100 ms 窃取一次</translation>
        </message>
        <message>
            <source>tasks a thread before roots wait at the scheduler (1.1), or inf: roots are dealt out in runs</source>
            <translation>每个线程分到多少任务后，其余根任务留在调度器排队（1.1）；inf：根任务成批发出</translation>
        </message>
        <message>
            <source>idle workers steal what saturated ones have not begun</source>
            <translation>空闲的工作进程从饱和的工作进程那里窃取尚未开始的任务</translation>
        </message>
        <message>
            <source>between rounds of stealing (1 s)</source>
            <translation>两轮窃取之间的时间（1 s）</translation>
        </message>
        <message>
            <source>what the scheduler believes of transfers; Dask measures it</source>
            <translation>调度器对传输速率的估计；Dask 会实测</translation>
        </message>
        <message>
            <source>online: Ray - the raylet of most argument bytes grants a lease or names a node of least score by what it last heard</source>
            <translation>在线：Ray，持有参数字节最多的 raylet 授予租约，或按最近得知的情况指出得分最低的节点</translation>
        </message>
        <message>
            <source>utilisation up to which nodes are packed; above they are spread</source>
            <translation>利用率低于此值时集中分配，高于此值时分散分配</translation>
        </message>
        <message>
            <source>share of all nodes, by score, among which one is drawn</source>
            <translation>按得分取多大比例的节点，从中随机选一个</translation>
        </message>
        <message>
            <source>between updates of what raylets know of each other; 0 = always up to date</source>
            <translation>raylet 之间状态更新的间隔；0 = 始终最新</translation>
        </message>
        <message>
            <source>a node without room turns a task away, for a round trip; else the task waits there</source>
            <translation>没有空位的节点拒绝任务，花费一次往返；否则任务在那里等待</translation>
        </message>
        <message>
            <source>tasks of one shape that wait at nodes without room; the owner keeps the others</source>
            <translation>资源需求相同的任务，最多有多少在没有空位的节点上等待；其余由所有者保留</translation>
        </message>
        <message>
            <source>online: Spark - stage after stage, tasks wait some seconds for a node near their data</source>
            <translation>在线：Spark，逐阶段执行，任务会等待几秒，争取放到靠近数据的节点</translation>
        </message>
        <message>
            <source>3.0 has the legacy reset; 3 and 4 differ in speculation only, which is left out</source>
            <translation>3.0 使用旧的重置规则；3 与 4 只在推测执行上不同，此处不含推测执行</translation>
        </message>
        <message>
            <source>at each level of locality</source>
            <translation>每一级数据本地性各等多久</translation>
        </message>
        <message>
            <source>every launch starts the wait anew, as before 3.1</source>
            <translation>每次启动都重新计时，如 3.1 之前</translation>
        </message>
        <message>
            <source>online: Hadoop - a node asks at its heartbeats: node-local, rack-local, any, the oldest first</source>
            <translation>在线：Hadoop，节点在心跳时请求任务：依次为节点本地、机架本地、任意，最早的任务优先</translation>
        </message>
        <message>
            <source>between two heartbeats of a node</source>
            <translation>一个节点两次心跳之间</translation>
        </message>
        <message>
            <source>without a local start before rack-local tasks start; twice that for others</source>
            <translation>多久没有本地启动后启动机架本地任务；其他任务再等一倍</translation>
        </message>
        <message>
            <source>a node also asks when one of its tasks has ended</source>
            <translation>节点在任务结束时也请求任务</translation>
        </message>
        <message>
            <source>of the workers that hold an input the one that would start it first</source>
            <translation>持有输入的工作进程中能最早开始的一个</translation>
        </message>
        <message>
            <source>no worker holds an input: the one that would start it first</source>
            <translation>没有工作进程持有输入：能最早开始的一个</translation>
        </message>
        <message>
            <source>a root, and the last worker has its share: the one that would start it first</source>
            <translation>根任务，且上一个工作进程已分到应有的份额：能最早开始的一个</translation>
        </message>
        <message>
            <source>a root goes where its neighbour went</source>
            <translation>根任务跟随相邻的根任务，放到同一处</translation>
        </message>
        <message>
            <source>no inputs: the idle worker with least to do, in turn</source>
            <translation>没有输入：轮流交给最空闲的工作进程</translation>
        </message>
        <message>
            <source>a root, and a worker has a slot: the one with fewest tasks a thread</source>
            <translation>根任务，且有工作进程有空位：每个线程任务最少的一个</translation>
        </message>
        <message>
            <source>stolen by an idle worker that gains by it</source>
            <translation>由能从中获益的空闲工作进程窃取</translation>
        </message>
        <message>
            <source>occupancy</source>
            <translation>占用</translation>
        </message>
        <message>
            <source>tasks / thread</source>
            <translation>任务 / 线程</translation>
        </message>
        <message>
            <source>objective</source>
            <translation>目标值</translation>
        </message>
        <message>
            <source>start</source>
            <translation>开始</translation>
        </message>
        <message>
            <source>- local bytes</source>
            <translation>−本地字节数</translation>
        </message>
        <message>
            <source>score</source>
            <translation>得分</translation>
        </message>
        <message>
            <source>cores asked for / core</source>
            <translation>请求的核心数 / 核心</translation>
        </message>
        <message>
            <source>a task of the first stage whose data is on the node</source>
            <translation>数据在该节点上的最早阶段的任务</translation>
        </message>
        <message>
            <source>a task of the first stage without preference</source>
            <translation>没有偏好的最早阶段的任务</translation>
        </message>
        <message>
            <source>a task of the first stage whose data is in the rack, after waiting for its node</source>
            <translation>等待所在节点之后，数据在本机架的最早阶段的任务</translation>
        </message>
        <message>
            <source>a task of the first stage, after waiting for nodes and racks near its data</source>
            <translation>等待靠近数据的节点和机架之后，最早阶段的任务</translation>
        </message>
        <message>
            <source>the oldest task whose data is on the node that asks</source>
            <translation>数据在请求节点上的最早任务</translation>
        </message>
        <message>
            <source>the oldest task, whose data is near no node</source>
            <translation>最早的任务，它的数据不靠近任何节点</translation>
        </message>
        <message>
            <source>the oldest task whose data is in the rack of the node that asks</source>
            <translation>数据在请求节点机架上的最早任务</translation>
        </message>
        <message>
            <source>the oldest task: none has its data near the node that asks</source>
            <translation>最早的任务：没有任务的数据靠近请求节点</translation>
        </message>
        <message>
            <source>passed on by the raylet where it waited, to a node that has room</source>
            <translation>由其等待处的 raylet 转给有空位的节点</translation>
        </message>
        <message>
            <source>a lease whose task has ended serves the owner's next task of the same shape</source>
            <translation>任务结束后，租约留给所有者下一个资源需求相同的任务</translation>
        </message>
        <message>
            <source>the raylet of most argument bytes has room, and no node scores less</source>
            <translation>持有参数字节最多的 raylet 有空位，且没有节点得分更低</translation>
        </message>
        <message>
            <source>no node has room as far as the raylet knows: it waits where the score is least</source>
            <translation>据该 raylet 所知，没有节点有空位：在得分最低处等待</translation>
        </message>
        <message>
            <source>passed on by the first raylet to a node it knew of less score, which has room</source>
            <translation>由第一个 raylet 转给它已知得分更低且有空位的节点</translation>
        </message>
        <message>
            <source>draw among busy nodes too, and wait in the shortest queue</source>
            <translation>也从忙碌的节点中随机选取，并在最短的队列中等待</translation>
        </message>
        <message>
            <source>until what was stolen stands in the thief's deque</source>
            <translation>窃取的任务多久后进入窃取者的双端队列</translation>
        </message>
        <message>
            <source>to pass for before a task runs anywhere; given, skips do not count</source>
            <translation>任务在任意处运行前等待的时间；给出后不再计次数</translation>
        </message>
        <message>
            <source>longest path to an exit with mean transfers, with transfers at mean bandwidth, or without transfers; or the task's own priority</source>
            <translation>到出口的最长路径：含平均传输、按平均带宽传输、不含传输；或任务自身的优先级</translation>
        </message>
        <message>
            <source>first task of the queue; of some drawn nodes the one with the shortest queue</source>
            <translation>队首任务；随机选取的若干节点中队列最短的一个</translation>
        </message>
        <message>
            <source>no local task for the node, and passed over for long enough: the first of the queue</source>
            <translation>该节点没有本地任务，且已放弃足够久：取队首任务</translation>
        </message>
        <message>
            <source>tasks</source>
            <translation>任务数</translation>
        </message>
        <message>
            <source>part of the shortest schedule there is, proved after %1 states</source>
            <translation>属于已证明最短的调度方案，查看了 %1 个状态</translation>
        </message>
        <message>
            <source>part of the shortest schedule found in %1 states; none is shorter by more than %2 % of the bound</source>
            <translation>属于 %1 个状态中找到的最短调度方案；任何方案最多再短下界的 %2%</translation>
        </message>
        <message>
            <source>part of the best of %1 plans, %2 % shorter than HEFT's</source>
            <translation>属于 %1 个方案中最好的一个，比 HEFT 的短 %2%</translation>
        </message>
        <message>
            <source>%1 makes the shortest of %2 plans</source>
            <translation>%1 的方案在 %2 个方案中最短</translation>
        </message>
        <message>
            <source>%1 did best on this instance with noise (mean bound / makespan %2 in %3 of %4 trial plans)</source>
            <translation>%1 在加了噪声的这个算例上表现最好（%4 次试做中占 %3 次，下界 / 完工时间的平均值为 %2）</translation>
        </message>
        <message>
            <source>as plan() of %1 decides</source>
            <translation>由 %1 的 plan() 决定</translation>
        </message>
        <message>
            <source>as plan() of %1 decides; gaps included</source>
            <translation>由 %1 的 plan() 决定；可插入空闲时段</translation>
        </message>
        <message>
            <source>%1 workers share %2 processor core, so each is slower than alone.</source>
            <translation>%1 个工作线程共用 %2 个处理器核心，所以每个都比单独运行时慢。</translation>
        </message>
        <message>
            <source>%1 workers share %2 processor cores, so each is slower than alone.</source>
            <translation>%1 个工作线程共用 %2 个处理器核心，所以每个都比单独运行时慢。</translation>
        </message>
        <message>
            <source>Transfers take the time the modelled network gives them.</source>
            <translation>传输所用时间由网络模型给出。</translation>
        </message>
        <message>
            <source>The kernel spins for each task's stated time.</source>
            <translation>计算程序按每个任务给定的时间空转。</translation>
        </message>
        <message>
            <source>The kernel spins for each task's stated time, all shrunk to %1 % so that the run stays short.</source>
            <translation>计算程序按每个任务给定的时间空转，全部缩短到 %1%，以免运行太久。</translation>
        </message>
        <message>
            <source>The kernel multiplies matrices for each task's stated work.</source>
            <translation>计算程序按每个任务给定的计算量做矩阵乘法。</translation>
        </message>
        <message>
            <source>The kernel multiplies matrices for each task's stated work, all shrunk to %1 % so that the run stays short.</source>
            <translation>计算程序按每个任务给定的计算量做矩阵乘法，全部缩短到 %1%，以免运行太久。</translation>
        </message>
        <message>
            <source>task %1 needs %2 cores of one node, but a worker has one</source>
            <translation>任务 %1 需要同一节点的 %2 个核心，而一个工作线程只有一个</translation>
        </message>
        <message>
            <source>run as many workers as the platform has slots, shaped</source>
            <translation>请让工作线程数等于平台的槽位数，并启用 shaped</translation>
        </message>
        <message>
            <source>Jobs over several nodes take one whole node each.</source>
            <translation>跨节点作业各自只占用一个完整节点。</translation>
        </message>
        <message>
            <source>Data is handed over in memory: transfers take no time.</source>
            <translation>数据在内存中交接：传输不花时间。</translation>
        </message>
        <message>
            <source>%1 task asks for nodes without a worker and may run on any.</source>
            <translation>%1 个任务要求的节点没有工作线程，可在任意节点上运行。</translation>
        </message>
        <message>
            <source>%1 tasks ask for nodes without a worker and may run on any.</source>
            <translation>%1 个任务要求的节点没有工作线程，可在任意节点上运行。</translation>
        </message>
        <message>
            <source>Cut links and partitions are left out of a real run.</source>
            <translation>实际运行不包含链路中断和网络分区。</translation>
        </message>
        <message>
            <source>Programs are left out: some of their nodes have no worker.</source>
            <translation>程序不参与运行：它们所在的部分节点没有工作线程。</translation>
        </message>
        <message>
            <source>a real run needs tasks, and this scenario has only programs</source>
            <translation>实际运行需要任务，而这个场景只有程序</translation>
        </message>
        <message>
            <source>%1 failure concerns a node without a worker and cannot happen.</source>
            <translation>%1 个故障涉及没有工作线程的节点，不会发生。</translation>
        </message>
        <message>
            <source>%1 failures concern nodes without a worker and cannot happen.</source>
            <translation>%1 个故障涉及没有工作线程的节点，不会发生。</translation>
        </message>
        <message>
            <source>The run did not finish, so there is nothing to predict.</source>
            <translation>运行没有完成，因此没有可以预测的内容。</translation>
        </message>
        <message>
            <source>The speed-up compares with one worker alone on this machine: %1 for all tasks, calibrated with %2 of them.</source>
            <translation>加速比以本机单独运行的一个工作线程为基准：完成所有任务需 %1，用其中 %2 个任务校准。</translation>
        </message>
        <message>
            <source>The prediction failed</source>
            <translation>预测失败</translation>
        </message>
        <message>
            <source>The digit network is the one that comes with the program, trained by resources/kernels/train_digits.py.</source>
            <translation>数字识别网络随程序提供，由 resources/kernels/train_digits.py 训练。</translation>
        </message>
        <message>
            <source>ResNet-18 runs with seeded weights: its cost is real, its labels mean nothing.</source>
            <translation>ResNet-18 使用由种子生成的权重：耗时是真实的，标签没有意义。</translation>
        </message>
        <message>
            <source>The workload names no items, so every task classifies one image.</source>
            <translation>工作负载没有写明条目，所以每个任务识别一张图像。</translation>
        </message>
        <message>
            <source>There are %1 items, so images are used more than once.</source>
            <translation>共有 %1 个条目，所以图像会重复使用。</translation>
        </message>
        <message>
            <source>This build has no aligned allocation; inference may take half as long again.</source>
            <translation>此版本没有对齐的内存分配；推理时间可能多出一半。</translation>
        </message>
        <message>
            <source>The images are %1 handwritten digits that were held out of the training.</source>
            <translation>图像是 %1 个没有参加训练的手写数字。</translation>
        </message>
        <message>
            <source>The images are generated from the seed and show nothing in particular.</source>
            <translation>图像由种子生成，没有特定内容。</translation>
        </message>
        <message>
            <source>the kernel gives no answers</source>
            <translation>计算程序没有给出答案</translation>
        </message>
        <message>
            <source>%1 images, %2 % right, %3 wrong</source>
            <translation>%1 张图像，%2% 正确，%3 张错误</translation>
        </message>
        <message>
            <source>%1 image, %2 % right, %3 wrong</source>
            <translation>%1 张图像，%2% 正确，%3 张错误</translation>
        </message>
        <message>
            <source>saved run of Clusterloom, to be opened again</source>
            <translation>Clusterloom 的运行记录，可以再次打开</translation>
        </message>
        <message>
            <source>HTML page that plays and explains the run</source>
            <translation>可播放并讲解运行的 HTML 页面</translation>
        </message>
        <message>
            <source>the graph's edges, the load of links, the logs of programs, and of a large run what the page names</source>
            <translation>任务图的边、链路负载、程序的日志；大型运行另有省略，页面上会注明</translation>
        </message>
        <message>
            <source>self-contained HTML report</source>
            <translation>独立的 HTML 报告</translation>
        </message>
        <message>
            <source>single events, long tables beyond their first rows</source>
            <translation>单个事件、长表格靠后的行</translation>
        </message>
        <message>
            <source>Chrome trace JSON, for Perfetto and chrome://tracing</source>
            <translation>Chrome 跟踪文件（JSON），用于 Perfetto 和 chrome://tracing</translation>
        </message>
        <message>
            <source>decisions, links beyond the eight busiest, lanes beyond 256</source>
            <translation>决策、最忙的八条之外的链路、第 256 条之后的槽位</translation>
        </message>
        <message>
            <source>Paje trace, for ViTE and pj_dump</source>
            <translation>Paje 跟踪文件，用于 ViTE 和 pj_dump</translation>
        </message>
        <message>
            <source>decisions, links, lanes beyond 256</source>
            <translation>决策、链路、第 256 条之后的槽位</translation>
        </message>
        <message>
            <source>the other tables, the scenario</source>
            <translation>其他表格、场景</translation>
        </message>
        <message>
            <source>CSV, all tables in a folder</source>
            <translation>CSV，含全部表格的文件夹</translation>
        </message>
        <message>
            <source>the scenario</source>
            <translation>场景</translation>
        </message>
        <message>
            <source>WfFormat 1.5 (WfCommons JSON)</source>
            <translation>WfFormat 1.5（WfCommons JSON）工作流</translation>
        </message>
        <message>
            <source>DOT with SimGrid's size attributes</source>
            <translation>DOT，带 SimGrid 的 size 属性</translation>
        </message>
        <message>
            <source>GraphML</source>
            <translation>GraphML 图文件</translation>
        </message>
        <message>
            <source>plain task list</source>
            <translation>简单任务列表</translation>
        </message>
        <message>
            <source>SimGrid platform XML</source>
            <translation>SimGrid 平台 XML</translation>
        </message>
        <message>
            <source>memory, accelerators, storage, groups, labels, profiles</source>
            <translation>内存、加速器、存储、分组、标签、随时间变化的配置</translation>
        </message>
        <message>
            <source>not a DAG</source>
            <translation>不是有向无环图</translation>
        </message>
        <message>
            <source>unexpected end of JSON</source>
            <translation>JSON 到此意外结束</translation>
        </message>
        <message>
            <source>invalid JSON</source>
            <translation>无效的 JSON</translation>
        </message>
        <message>
            <source>task %1 names parent %2, which does not exist</source>
            <translation>任务 %1 写明的前驱 %2 不存在</translation>
        </message>
        <message>
            <source>task %1: runtime is %2</source>
            <translation>任务 %1 的运行时间是 %2</translation>
        </message>
        <message>
            <source>duplicate task id %1</source>
            <translation>任务标识 %1 重复</translation>
        </message>
        <message>
            <source>WfFormat version %1 is unknown</source>
            <translation>未知的 WfFormat 版本 %1</translation>
        </message>
        <message>
            <source>known</source>
            <translation>已知的有</translation>
        </message>
        <message>
            <source>nodes that compute, from the first; the others only forward; 0 = all</source>
            <translation>参与计算的节点数，从第一个算起；其余节点只转发；0 = 全部</translation>
        </message>
        <message>
            <source>a table of tasks needs a heading with the columns %1 and %2, and may have %3</source>
            <translation>任务表的表头需要有“任务”（%1）和“耗时”（%2）两列，还可以有“前置任务、核数、内存、输出大小”（%3）</translation>
        </message>
        <message>
            <source>no column holds the durations; call it %1</source>
            <translation>没有找到耗时列；请把它命名为“耗时”或 %1</translation>
        </message>
        <message>
            <source>there is no task in the file</source>
            <translation>文件中没有任务</translation>
        </message>
        <message>
            <source>a lesson takes at most %1 tasks</source>
            <translation>一节课最多只能有 %1 个任务</translation>
        </message>
        <message>
            <source>a quotation mark is not closed</source>
            <translation>引号没有闭合</translation>
        </message>
        <message>
            <source>the row has more cells than the heading; put a cell with separators in quotation marks</source>
            <translation>这一行的单元格比表头多；含分隔符的单元格请加引号</translation>
        </message>
        <message>
            <source>the task has no name</source>
            <translation>任务没有名称</translation>
        </message>
        <message>
            <source>two tasks are called %1</source>
            <translation>有两个任务都叫 %1</translation>
        </message>
        <message>
            <source>no task is called %1</source>
            <translation>没有名为 %1 的任务</translation>
        </message>
        <message>
            <source>the mark in %1 could group thousands or begin decimals</source>
            <translation>%1 中的符号可能是千位分隔符，也可能是小数点</translation>
        </message>
        <message>
            <source>write the number without grouping, or with another number of decimals</source>
            <translation>请去掉千位分隔符，或改变小数位数</translation>
        </message>
        <message>
            <source>the encoding of the text is not known</source>
            <translation>无法识别文本的编码</translation>
        </message>
        <message>
            <source>save it as UTF-8</source>
            <translation>请另存为 UTF-8</translation>
        </message>
        <message>
            <source>save it as .xlsx or CSV</source>
            <translation>请另存为 .xlsx 或 CSV</translation>
        </message>
        <message>
            <source>an OpenDocument spreadsheet is not read</source>
            <translation>不支持 OpenDocument 电子表格</translation>
        </message>
        <message>
            <source>the workbook is too large; save the sheet as CSV</source>
            <translation>工作簿太大；请把工作表另存为 CSV</translation>
        </message>
        <message>
            <source>the zip data are damaged</source>
            <translation>zip 数据已损坏</translation>
        </message>
        <message>
            <source>packed with zip, which is not read; unpack it first</source>
            <translation>不支持 zip 压缩包；请先解压</translation>
        </message>
        <message>
            <source>no workload</source>
            <translation>不是工作负载</translation>
        </message>
        <message>
            <source>this is an old Office document</source>
            <translation>这是旧版 Office 文档</translation>
        </message>
        <message>
            <source>this is a PDF document</source>
            <translation>这是 PDF 文档</translation>
        </message>
        <message>
            <source>this is a web page</source>
            <translation>这是网页</translation>
        </message>
        <message>
            <source>task %1</source>
            <translation>任务 %1</translation>
        </message>
        <message>
            <source>task %1 depends on itself</source>
            <translation>任务 %1 依赖它自己</translation>
        </message>
        <message>
            <source>no node can run it</source>
            <translation>没有节点能运行它</translation>
        </message>
        <message>
            <source>it needs %1 cores</source>
            <translation>它需要 %1 个核心</translation>
        </message>
        <message>
            <source>it needs %1 core, %2 of memory</source>
            <translation>它需要 %1 个核心和 %2 内存</translation>
        </message>
        <message>
            <source>it needs %1 cores, %2 of memory</source>
            <translation>它需要 %1 个核心和 %2 内存</translation>
        </message>
        <message>
            <source>it needs %1 core, a gpu</source>
            <translation>它需要 %1 个核心和一个 gpu</translation>
        </message>
        <message>
            <source>%1 is not a number</source>
            <translation>%1 不是数字</translation>
        </message>
        <message>
            <source>%1 is negative</source>
            <translation>%1 是负数</translation>
        </message>
        <message>
            <source>%1 is out of range</source>
            <translation>%1 超出范围</translation>
        </message>
        <message>
            <source>%1 is not a finite number</source>
            <translation>%1 不是有限的数</translation>
        </message>
        <message>
            <source>%1 is not a time</source>
            <translation>%1 不是时间</translation>
        </message>
        <message>
            <source>unknown unit %1 in %2</source>
            <translation>%2 中的单位 %1 无法识别</translation>
        </message>
        <message>
            <source>unknown task %1</source>
            <translation>未知的任务 %1</translation>
        </message>
        <message>
            <source>unknown link %1</source>
            <translation>未知的链路 %1</translation>
        </message>
        <message>
            <source>unknown platform %1</source>
            <translation>未知的平台 %1</translation>
        </message>
        <message>
            <source>unknown workload %1</source>
            <translation>未知的工作负载 %1</translation>
        </message>
        <message>
            <source>unknown network model %1</source>
            <translation>未知的网络模型 %1</translation>
        </message>
        <message>
            <source>%1 in %2 could be minutes or milliseconds</source>
            <translation>%2 中的 %1 可能是分钟，也可能是毫秒</translation>
        </message>
        <message>
            <source>write min or ms</source>
            <translation>请写 min 或 ms</translation>
        </message>
        <message>
            <source>%1 could be hours and minutes or minutes and seconds</source>
            <translation>%1 可能是“时：分”，也可能是“分：秒”</translation>
        </message>
        <message>
            <source>write h:min:s, as %1:%2:%3</source>
            <translation>请写成“时：分：秒”，如 %1:%2:%3</translation>
        </message>
        <message>
            <source>write h:min:s, as %1:%2:%3, or a number with a unit</source>
            <translation>请写成“时：分：秒”，如 %1:%2:%3，或带单位的数字</translation>
        </message>
        <message>
            <source>%1 has a decimal comma</source>
            <translation>%1 用逗号作小数点</translation>
        </message>
        <message>
            <source>write %1 with a point</source>
            <translation>请写成 %1</translation>
        </message>
        <message>
            <source>%1 could be %2 or %3</source>
            <translation>%1 可能是 %2，也可能是 %3</translation>
        </message>
        <message>
            <source>write one of these, without a comma</source>
            <translation>请写其中一个，不要带逗号</translation>
        </message>
        <message>
            <source>its digits stand in groups that are not of three</source>
            <translation>数字不是三位一组</translation>
        </message>
        <message>
            <source>the number of nodes must be a whole number from %1 to %2</source>
            <translation>节点数必须是 %1 到 %2 之间的整数</translation>
        </message>
        <message>
            <source>the number of nodes of this platform must be a multiple of %1</source>
            <translation>这个平台的节点数必须是 %1 的倍数</translation>
        </message>
        <message>
            <source>the file is empty</source>
            <translation>文件是空的</translation>
        </message>
        <message>
            <source>entity declarations are not allowed in XML (Pegasus DAX)</source>
            <translation>XML（Pegasus DAX）中不允许声明实体</translation>
        </message>
        <message>
            <source>entity declarations are not allowed in XML (SimGrid platform XML)</source>
            <translation>XML（SimGrid 平台）中不允许声明实体</translation>
        </message>
        <message>
            <source>link %1</source>
            <translation>链路 %1</translation>
        </message>
        <message>
            <source>link_ctn %1</source>
            <translation>link_ctn %1</translation>
        </message>
        <message>
            <source>bandwidth must be positive, found %1</source>
            <translation>带宽必须为正，写的是 %1</translation>
        </message>
        <message>
            <source>no link is called %1</source>
            <translation>没有名为 %1 的链路</translation>
        </message>
        <message>
            <source>cannot be opened</source>
            <translation>无法打开</translation>
        </message>
        <message>
            <source>No such file or directory</source>
            <translation>没有这个文件或文件夹</translation>
        </message>
        <message>
            <source>Permission denied</source>
            <translation>没有权限</translation>
        </message>
        <message>
            <source>cannot be written</source>
            <translation>无法写入</translation>
        </message>
        <message>
            <source>No space left on device</source>
            <translation>磁盘空间不足</translation>
        </message>
        <message>
            <source>Read-only file system</source>
            <translation>文件系统为只读</translation>
        </message>
        <message>
            <source>is damaged</source>
            <translation>已损坏</translation>
        </message>
        <message>
            <source>the scenario in it is damaged</source>
            <translation>其中的场景已损坏</translation>
        </message>
        <message>
            <source>was written by a newer version of the program</source>
            <translation>由更新版本的程序写入</translation>
        </message>
        <message>
            <source>unknown key %1</source>
            <translation>未知的键 %1</translation>
        </message>
        <message>
            <source>did you mean %1?</source>
            <translation>是不是 %1？</translation>
        </message>
        <message>
            <source>unknown scheduler %1</source>
            <translation>未知的调度器 %1</translation>
        </message>
        <message>
            <source>unknown format</source>
            <translation>未知的格式</translation>
        </message>
        <message>
            <source>the zstd data end too early</source>
            <translation>zstd 数据过早结束</translation>
        </message>
        <message>
            <source>the gzip data end too early</source>
            <translation>gzip 数据过早结束</translation>
        </message>
        <message>
            <source>id</source>
            <translation>编号</translation>
        </message>
        <message>
            <source>name</source>
            <translation>名称</translation>
        </message>
        <message>
            <source>kind</source>
            <translation>类别</translation>
        </message>
        <message>
            <source>work</source>
            <translation>计算量</translation>
        </message>
        <message>
            <source>cores</source>
            <translation>核心数</translation>
        </message>
        <message>
            <source>node</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>state</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>ready</source>
            <translation>就绪</translation>
        </message>
        <message>
            <source>begin</source>
            <translation>开始</translation>
        </message>
        <message>
            <source>finish</source>
            <translation>完成</translation>
        </message>
        <message>
            <source>attempts</source>
            <translation>尝试次数</translation>
        </message>
        <message>
            <source>release</source>
            <translation>释放时间</translation>
        </message>
        <message>
            <source>task</source>
            <translation>任务</translation>
        </message>
        <message>
            <source>attempt</source>
            <translation>第几次尝试</translation>
        </message>
        <message>
            <source>lane</source>
            <translation>槽位</translation>
        </message>
        <message>
            <source>lanes</source>
            <translation>槽位数</translation>
        </message>
        <message>
            <source>end</source>
            <translation>结束</translation>
        </message>
        <message>
            <source>outcome</source>
            <translation>结果</translation>
        </message>
        <message>
            <source>data</source>
            <translation>数据</translation>
        </message>
        <message>
            <source>from node</source>
            <translation>来自节点</translation>
        </message>
        <message>
            <source>to node</source>
            <translation>去往节点</translation>
        </message>
        <message>
            <source>bytes</source>
            <translation>大小</translation>
        </message>
        <message>
            <source>place</source>
            <translation>位置</translation>
        </message>
        <message>
            <source>speed</source>
            <translation>速度</translation>
        </message>
        <message>
            <source>memory</source>
            <translation>内存</translation>
        </message>
        <message>
            <source>crashes</source>
            <translation>崩溃次数</translation>
        </message>
        <message>
            <source>committed</source>
            <translation>完成</translation>
        </message>
        <message>
            <source>utilisation</source>
            <translation>利用率</translation>
        </message>
        <message>
            <source>bytes in</source>
            <translation>接收</translation>
        </message>
        <message>
            <source>bytes out</source>
            <translation>发送</translation>
        </message>
        <message>
            <source>bandwidth</source>
            <translation>带宽</translation>
        </message>
        <message>
            <source>latency</source>
            <translation>延迟</translation>
        </message>
        <message>
            <source>sharing</source>
            <translation>共享方式</translation>
        </message>
        <message>
            <source>transfers</source>
            <translation>传输次数</translation>
        </message>
        <message>
            <source>peak</source>
            <translation>峰值</translation>
        </message>
        <message>
            <source>busy</source>
            <translation>繁忙</translation>
        </message>
        <message>
            <source>waiting</source>
            <translation>等待前驱</translation>
        </message>
        <message>
            <source>transfer</source>
            <translation>接收输入</translation>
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
            <source>retry</source>
            <translation>待重试</translation>
        </message>
        <message>
            <source>lost</source>
            <translation>丢失</translation>
        </message>
        <message>
            <source>open</source>
            <translation>未结束</translation>
        </message>
        <message>
            <source>up</source>
            <translation>在线</translation>
        </message>
        <message>
            <source>down</source>
            <translation>宕机</translation>
        </message>
        <message>
            <source>shared</source>
            <translation>共享</translation>
        </message>
        <message>
            <source>fatpipe</source>
            <translation>各自满速</translation>
        </message>
        <message>
            <source>arrived</source>
            <translation>已到达</translation>
        </message>
        <message>
            <source>a name is missing in %1</source>
            <translation>%1 中缺少名称</translation>
        </message>
        <message>
            <source>unbalanced brackets in %1</source>
            <translation>%1 中的括号不配对</translation>
        </message>
        <message>
            <source>unexpected text after ']' in %1</source>
            <translation>%1 中 ']' 之后有多余的文字</translation>
        </message>
        <message>
            <source>a parameter is missing after the last comma in %1</source>
            <translation>%1 中最后一个逗号之后缺少参数</translation>
        </message>
        <message>
            <source>expected key=value, not %1, in %2</source>
            <translation>%2 中应为 key=value，而不是 %1</translation>
        </message>
        <message>
            <source>a parameter's name is missing in %1</source>
            <translation>%1 中缺少参数名</translation>
        </message>
        <message>
            <source>parameter %1 is given twice in %2</source>
            <translation>%2 中参数 %1 出现了两次</translation>
        </message>
        <message>
            <source>too many parameters in %1</source>
            <translation>%1 中的参数过多</translation>
        </message>
        <message>
            <source>uninformed</source>
            <translation>不知道</translation>
        </message>
        <message>
            <source>informed</source>
            <translation>正在传播</translation>
        </message>
        <message>
            <source>silent</source>
            <translation>知道，不再传播</translation>
        </message>
        <message>
            <source>round</source>
            <translation>轮</translation>
        </message>
        <message>
            <source>estimate, millionths</source>
            <translation>估计值（百万分之一）</translation>
        </message>
        <message>
            <source>news</source>
            <translation>消息</translation>
        </message>
        <message>
            <source>question</source>
            <translation>询问</translation>
        </message>
        <message>
            <source>known already</source>
            <translation>早已知道</translation>
        </message>
        <message>
            <source>value</source>
            <translation>数值</translation>
        </message>
        <message>
            <source>difference</source>
            <translation>差值</translation>
        </message>
        <message>
            <source>follower</source>
            <translation>跟随者</translation>
        </message>
        <message>
            <source>candidate</source>
            <translation>候选人</translation>
        </message>
        <message>
            <source>pre-candidate</source>
            <translation>预候选人</translation>
        </message>
        <message>
            <source>leader</source>
            <translation>领导者</translation>
        </message>
        <message>
            <source>learner</source>
            <translation>学习者</translation>
        </message>
        <message>
            <source>term</source>
            <translation>任期</translation>
        </message>
        <message>
            <source>commit</source>
            <translation>提交到的条目</translation>
        </message>
        <message>
            <source>vote</source>
            <translation>选票投给</translation>
        </message>
        <message>
            <source>first index</source>
            <translation>首个条目</translation>
        </message>
        <message>
            <source>voters</source>
            <translation>投票成员</translation>
        </message>
        <message>
            <source>outgoing voters</source>
            <translation>将退出的投票成员</translation>
        </message>
        <message>
            <source>learners</source>
            <translation>学习成员</translation>
        </message>
        <message>
            <source>last read</source>
            <translation>上次读到的值</translation>
        </message>
        <message>
            <source>answered after, ns</source>
            <translation>答复用时（纳秒）</translation>
        </message>
        <message>
            <source>append</source>
            <translation>追加条目</translation>
        </message>
        <message>
            <source>appended</source>
            <translation>已追加</translation>
        </message>
        <message>
            <source>request vote</source>
            <translation>请求投票</translation>
        </message>
        <message>
            <source>voted</source>
            <translation>投票</translation>
        </message>
        <message>
            <source>pre-vote</source>
            <translation>预投票请求</translation>
        </message>
        <message>
            <source>pre-voted</source>
            <translation>预投票</translation>
        </message>
        <message>
            <source>heartbeat</source>
            <translation>心跳</translation>
        </message>
        <message>
            <source>heartbeat seen</source>
            <translation>心跳应答</translation>
        </message>
        <message>
            <source>snapshot</source>
            <translation>快照</translation>
        </message>
        <message>
            <source>request</source>
            <translation>请求</translation>
        </message>
        <message>
            <source>answer</source>
            <translation>应答</translation>
        </message>
        <message>
            <source>answered</source>
            <translation>已答复</translation>
        </message>
        <message>
            <source>no-op</source>
            <translation>空操作</translation>
        </message>
        <message>
            <source>the time limit came before the end</source>
            <translation>全部完成之前时限已到</translation>
        </message>
        <message>
            <source>sees all alive</source>
            <translation>认为全部存活</translation>
        </message>
        <message>
            <source>suspects some</source>
            <translation>怀疑有成员故障</translation>
        </message>
        <message>
            <source>misses some</source>
            <translation>认为有成员已故障</translation>
        </message>
        <message>
            <source>incarnation meant</source>
            <translation>所指化身编号</translation>
        </message>
        <message>
            <source>alive again</source>
            <translation>恢复存活</translation>
        </message>
        <message>
            <source>suspected</source>
            <translation>疑似故障</translation>
        </message>
        <message>
            <source>declared dead</source>
            <translation>判定故障</translation>
        </message>
        <message>
            <source>did not answer</source>
            <translation>未应答</translation>
        </message>
        <message>
            <source>sign of life</source>
            <translation>存活信号</translation>
        </message>
        <message>
            <source>incarnation</source>
            <translation>化身编号</translation>
        </message>
        <message>
            <source>ping</source>
            <translation>探测</translation>
        </message>
        <message>
            <source>request to ping</source>
            <translation>请求代为探测</translation>
        </message>
        <message>
            <source>ping for another</source>
            <translation>代为探测</translation>
        </message>
        <message>
            <source>no answer</source>
            <translation>无应答</translation>
        </message>
        <message>
            <source>member table</source>
            <translation>成员表</translation>
        </message>
        <message>
            <source>member table back</source>
            <translation>返回成员表</translation>
        </message>
        <message>
            <source>not added yet</source>
            <translation>尚未加入</translation>
        </message>
        <message>
            <source>stopped</source>
            <translation>已停止</translation>
        </message>
        <message>
            <source>At %1 %2 was proposed and refused: a task was there that it must not run beside.</source>
            <translation>%1 时曾提议放到 %2，遭到拒绝：那里有不能与它同处的任务。</translation>
        </message>
        <message>
            <source>At %1 %2 was proposed and refused: the others of its group could not begin.</source>
            <translation>%1 时曾提议放到 %2，遭到拒绝：同组的其他任务还不能开始。</translation>
        </message>
        <message>
            <source>At %1 %2 was proposed and refused: its workload had all the cores it could have then.</source>
            <translation>%1 时曾提议放到 %2，遭到拒绝：它的工作负载已用满当时允许的核心数。</translation>
        </message>
        <message>
            <source>At %1 %2 was proposed and refused: it is not near the data.</source>
            <translation>%1 时曾提议放到 %2，遭到拒绝：这个节点不在数据附近。</translation>
        </message>
        <message>
            <source>It waited from %1 until there was room for all its parts at %2.</source>
            <translation>它从 %1 等到 %2，这时每一份才都有了空位。</translation>
        </message>
        <message>
            <source>It waited from %1 until its whole group could begin at %2.</source>
            <translation>它从 %1 等到 %2，这时全组才能一起开始。</translation>
        </message>
        <message>
            <source>It waited from %1 until %2, when a task left %3 that it must not run beside.</source>
            <translation>它从 %1 等到 %2，这时不能与它同处的任务离开了 %3。</translation>
        </message>
        <message>
            <source>It waited from %1 until %2: its workload was at its limit of cores.</source>
            <translation>它从 %1 等到 %2：它的工作负载已达核心数上限。</translation>
        </message>
        <message>
            <source>The scheduler decided at %1; %3 had the order at %2.</source>
            <translation>调度器在 %1 时做出决定，%3 在 %2 时收到指令。</translation>
        </message>
        <message>
            <source>It waited from %1 until %2; its scheduler was down meanwhile.</source>
            <translation>它从 %1 等到 %2，这期间调度器曾宕机。</translation>
        </message>
        <message>
            <source>It waited from %1 until %2, when a process had finished computing on %3.</source>
            <translation>它从 %1 等到 %2，这时 %3 上的一个进程结束了计算。</translation>
        </message>
        <message>
            <source>At %1 its workload %2 was submitted.</source>
            <translation>它的工作负载 %2 在 %1 时提交。</translation>
        </message>
        <message>
            <source>It is not added yet: its workload %2 is submitted at %1.</source>
            <translation>尚未加入：它的工作负载 %2 将在 %1 时提交。</translation>
        </message>
        <message>
            <source>At %1 it was added to the graph with %2.</source>
            <translation>%1 时它随 %2 加入任务图。</translation>
        </message>
        <message>
            <source>It is not added yet: it comes with %2, at %1 at the earliest.</source>
            <translation>尚未加入：它将随 %2 加入，不早于 %1。</translation>
        </message>
        <message>
            <source>At %1 it was added to the graph with %2, after %3 had finished.</source>
            <translation>%3 完成后，它在 %1 时随 %2 加入任务图。</translation>
        </message>
        <message>
            <source>It is not added yet: it comes with %2, after %3 has finished and at %1 at the earliest.</source>
            <translation>尚未加入：它将在 %3 完成后随 %2 加入，不早于 %1。</translation>
        </message>
        <message>
            <source>It is not added yet: it comes with %1, after %2 has finished.</source>
            <translation>尚未加入：它将在 %2 完成后随 %1 加入。</translation>
        </message>
        <message>
            <source>At %1 it began on %2 nodes at once: %3.</source>
            <translation>%1 时它在 %2 个节点上同时开始：%3。</translation>
        </message>
        <message>
            <source>At %1 the attempt on %2 was lost; the one on %3 went on.</source>
            <translation>%1 时 %2 上的尝试丢失，%3 上的尝试继续。</translation>
        </message>
        <message>
            <source>of the other nodes with room, the one where a second attempt would finish first</source>
            <translation>在其他有空位的节点中，选备份尝试能最早完成的那个</translation>
        </message>
        <message>
            <source>of the other nodes with room, the one that the scheduler named</source>
            <translation>在其他有空位的节点中，选调度器指定的那个</translation>
        </message>
        <message>
            <source>At %1 its group could not go on: it waits for the others again.</source>
            <translation>%1 时同组的任务无法继续，它重新等待全组。</translation>
        </message>
        <message>
            <source>At %1 it was stopped on %2, because %3 of its group failed.</source>
            <translation>%1 时同组的 %3 失败，它也在 %2 上停止。</translation>
        </message>
        <message>
            <source>At %1 its scheduler was lost with %2: the whole graph starts again.</source>
            <translation>%1 时调度器随 %2 一起宕机：整个任务图从头再来。</translation>
        </message>
        <message>
            <source>At %1 an order of its scheduler to %2 was lost and had to be sent again.</source>
            <translation>%1 时调度器发往 %2 的一条指令丢失，只好重发。</translation>
        </message>
        <message>
            <source>At %1 it could not reach %2, which keeps its state, and went on without saving or reading it.</source>
            <translation>%1 时它无法连接存放其状态的 %2，于是未保存或读取状态就继续运行。</translation>
        </message>
        <message>
            <source>At %1 it went on from %4 % on %2, with the state saved at %3.</source>
            <translation>%1 时它在 %2 上读回 %3 时保存的状态，从 %4% 处继续。</translation>
        </message>
        <message>
            <source>It needs %1 whole nodes at once.</source>
            <translation>它需要同时独占 %1 个节点。</translation>
        </message>
        <message>
            <source>It needs room for %1 parts at once.</source>
            <translation>它分成 %1 份，需要同时都有空位。</translation>
        </message>
        <message>
            <source>It needs %1 of them on one node.</source>
            <translation>其中每 %1 份必须在同一个节点上。</translation>
        </message>
        <message>
            <source>It needs a node to itself.</source>
            <translation>它需要独占一个节点。</translation>
        </message>
        <message>
            <source>It never shares a node with %1.</source>
            <translation>它不能与 %1 同时在一个节点上运行。</translation>
        </message>
        <message>
            <source>It begins only together with %1.</source>
            <translation>它只能与 %1 同时开始。</translation>
        </message>
        <message>
            <source>It saves its state every %1.</source>
            <translation>它每隔 %1 保存一次状态。</translation>
        </message>
        <message>
            <source>scheduler</source>
            <translation>调度器</translation>
        </message>
        <message>
            <source>first task</source>
            <translation>首个任务</translation>
        </message>
        <message>
            <source>submit</source>
            <translation>提交时间</translation>
        </message>
        <message>
            <source>first start</source>
            <translation>开始时间</translation>
        </message>
        <message>
            <source>response</source>
            <translation>周转时间</translation>
        </message>
        <message>
            <source>core time</source>
            <translation>核心时间</translation>
        </message>
        <message>
            <source>share</source>
            <translation>占比</translation>
        </message>
        <message>
            <source>at</source>
            <translation>最早时刻</translation>
        </message>
        <message>
            <source>after task</source>
            <translation>等待的任务</translation>
        </message>
        <message>
            <source>added</source>
            <translation>加入时刻</translation>
        </message>
        <message>
            <source>an earlier task is called %1, too</source>
            <translation>已有任务名为 %1</translation>
        </message>
        <message>
            <source>more than %1 tasks in all</source>
            <translation>任务总数超过 %1 个</translation>
        </message>
        <message>
            <source>more than %1 dependencies in all</source>
            <translation>依赖总数超过 %1 条</translation>
        </message>
        <message>
            <source>the tasks of %1 can never begin together</source>
            <translation>%1 组的任务永远无法同时开始</translation>
        </message>
        <message>
            <source>one of them waits for another</source>
            <translation>其中一个要等待另一个</translation>
        </message>
        <message>
            <source>this one is added later than %1</source>
            <translation>这个任务比 %1 加入得晚</translation>
        </message>
        <message>
            <source>no room was found for all %1 on the idle nodes</source>
            <translation>即使节点全部空闲，也没能同时放下这 %1 个任务</translation>
        </message>
        <message>
            <source>no node, label or group is called %1</source>
            <translation>没有名为 %1 的节点、标签或组</translation>
        </message>
        <message>
            <source>no file is called %1</source>
            <translation>没有名为 %1 的文件</translation>
        </message>
        <message>
            <source>no task makes %1, so no node holds it more than another</source>
            <translation>%1 不由任务产生，所以不属于哪个节点</translation>
        </message>
        <message>
            <source>name the nodes with %1</source>
            <translation>请用 %1 指定节点</translation>
        </message>
        <message>
            <source>the task does not wait for task %1, which makes %2</source>
            <translation>这个任务不等待产生 %2 的任务 %1</translation>
        </message>
        <message>
            <source>has %1 parts, but the nodes have room for %2 at once</source>
            <translation>分成 %1 份，但节点同时只放得下 %2 份</translation>
        </message>
        <message>
            <source>must be at least %1</source>
            <translation>至少应为 %1</translation>
        </message>
        <message>
            <source>gives more than a million save points in the task's %1</source>
            <translation>在任务的 %1 内要保存一百万次以上</translation>
        </message>
        <message>
            <source>cannot be used with %1</source>
            <translation>不能与 %1 同时使用</translation>
        </message>
        <message>
            <source>the group might never fit near the data</source>
            <translation>数据附近可能永远放不下整个组</translation>
        </message>
        <message>
            <source>cannot be used with the compute model %1</source>
            <translation>不能用于计算模型 %1</translation>
        </message>
        <message>
            <source>use %1</source>
            <translation>请改用 %1</translation>
        </message>
        <message>
            <source>no route leads from %1 to %2</source>
            <translation>没有从 %1 到 %2 的路由</translation>
        </message>
        <message>
            <source>needs %1</source>
            <translation>需要 %1</translation>
        </message>
        <message>
            <source>only a scheduler that lives on a node can die</source>
            <translation>只有位于节点上的调度器才会宕机</translation>
        </message>
        <message>
            <source>is %1, but task %2 needs %3 cores at once</source>
            <translation>为 %1，但任务 %2 同时需要 %3 个核心</translation>
        </message>
        <message>
            <source>is %1, but task %2 takes whole nodes with up to %3 cores at once</source>
            <translation>为 %1，但任务 %2 独占节点，同时最多占用 %3 个核心</translation>
        </message>
        <message>
            <source>is %1, but the tasks of %2 need %3 cores at once</source>
            <translation>为 %1，但 %2 组的任务同时需要 %3 个核心</translation>
        </message>
        <message>
            <source>%1 cannot be used with tasks that start together</source>
            <translation>%1 不能用于同时开始的任务</translation>
        </message>
        <message>
            <source>holds an empty text</source>
            <translation>含有空文本</translation>
        </message>
        <message>
            <source>stands instead of %1, not beside it</source>
            <translation>用来代替 %1，两者不能同时出现</translation>
        </message>
        <message>
            <source>must be positive</source>
            <translation>必须为正数</translation>
        </message>
        <message>
            <source>must not be empty</source>
            <translation>不能为空</translation>
        </message>
        <message>
            <source>must have %1 to %2</source>
            <translation>长度应为 %1 至 %2</translation>
        </message>
        <message>
            <source>may hold no %1, %2 or control character</source>
            <translation>不能含有 %1、%2 或控制字符</translation>
        </message>
        <message>
            <source>two workloads are called %1</source>
            <translation>有两个工作负载都名为 %1</translation>
        </message>
        <message>
            <source>two additions are called %1</source>
            <translation>有两批加入的任务都名为 %1</translation>
        </message>
        <message>
            <source>with %1, additions stand in the workload that they join</source>
            <translation>使用 %1 时，additions 应写在它要加入的工作负载中</translation>
        </message>
        <message>
            <source>more than %1 workloads</source>
            <translation>工作负载超过 %1 个</translation>
        </message>
        <message>
            <source>names no task</source>
            <translation>没有任何任务</translation>
        </message>
        <message>
            <source>is before the workload's %1 (%2)</source>
            <translation>早于工作负载的 %1（%2）</translation>
        </message>
        <message>
            <source>is before the addition before it (%1)</source>
            <translation>早于上一批加入的任务（%1）</translation>
        </message>
        <message>
            <source>no earlier task is called %1</source>
            <translation>此前没有名为 %1 的任务</translation>
        </message>
        <message>
            <source>%1 is an earlier task, and an addition cannot change what it waits for, reads or writes</source>
            <translation>%1 是已有的任务，后加入的任务不能改变它等待、读取或写入的内容</translation>
        </message>
        <message>
            <source>the earlier task %1 cannot write more than it did</source>
            <translation>已有的任务 %1 不能再多写数据</translation>
        </message>
        <message>
            <source>give it a file under %1, and list that id here with its new consumers</source>
            <translation>请在 %1 中给它一个文件，再在这里列出这个 id 和新的读取者</translation>
        </message>
        <message>
            <source>an earlier file is called %1</source>
            <translation>已有文件名为 %1</translation>
        </message>
        <message>
            <source>to read it, give only %1 and %2</source>
            <translation>要读取它，只需给出 %1 和 %2</translation>
        </message>
        <message>
            <source>it begins together with a task that was placed; the node set aside for it</source>
            <translation>它与一个已分配的任务同时开始，放到为它预留的节点</translation>
        </message>
        <message>
            <source>for this piece of the graph alone</source>
            <translation>仅就任务图的这一批任务而言</translation>
        </message>
        <message>
            <source>the node planned, as soon as there is room; those that begin together when all have room</source>
            <translation>方案中的节点一有空位就开始；同时开始的任务要等到都有空位</translation>
        </message>
        <message>
            <source>a real run cannot have several workloads</source>
            <translation>实际运行不支持多个工作负载</translation>
        </message>
        <message>
            <source>a real run cannot have a scheduler that lives on a node or takes time</source>
            <translation>实际运行不支持位于节点上或有耗时的调度器</translation>
        </message>
        <message>
            <source>a real run cannot have save points</source>
            <translation>实际运行不支持保存状态</translation>
        </message>
        <message>
            <source>a real run cannot have second attempts</source>
            <translation>实际运行不支持备份任务</translation>
        </message>
        <message>
            <source>a real run cannot have tasks of several parts</source>
            <translation>实际运行不支持分成多份的任务</translation>
        </message>
        <message>
            <source>a real run cannot have programs that take cores</source>
            <translation>实际运行不支持占用核心的程序</translation>
        </message>
        <message>
            <source>this scenario can only be simulated</source>
            <translation>这个场景只能仿真</translation>
        </message>
        <message>
            <source>give it more workers than %1</source>
            <translation>工作线程应多于 %1 个</translation>
        </message>
        <message>
            <source>second_attempt() must return one of the nodes it was given, or nil</source>
            <translation>second_attempt() 必须返回给定的节点之一或 nil</translation>
        </message>
        <message>
            <source>resting</source>
            <translation>休息</translation>
        </message>
        <message>
            <source>a process takes %1, but node %2 has %3</source>
            <translation>每个进程要占用 %1 个，但节点 %2 只有 %3 个</translation>
        </message>
        <message>
            <source>processes take whole cores; use "compute": "slots"</source>
            <translation>进程要占用整个核心；请改用 "compute": "slots"</translation>
        </message>
        <message>
            <source>%1 of %2 tasks remain</source>
            <translation>%2 个任务中还剩 %1 个</translation>
        </message>
        <message>
            <source>workload %1</source>
            <translation>工作负载 %1</translation>
        </message>
        <message>
            <source>unknown node %1</source>
            <translation>没有名为 %1 的节点</translation>
        </message>
        <message>
            <source>names no workload</source>
            <translation>没有任何工作负载</translation>
        </message>
        <message>
            <source>estimate</source>
            <translation>申请时长</translation>
        </message>
        <message>
            <source>deadline</source>
            <translation>截止时间</translation>
        </message>
        <message>
            <source>user</source>
            <translation>用户</translation>
        </message>
        <message>
            <source>queue</source>
            <translation>队列</translation>
        </message>
        <message>
            <source>payer</source>
            <translation>付费方</translation>
        </message>
        <message>
            <source>cost</source>
            <translation>费用</translation>
        </message>
        <message>
            <source>energy</source>
            <translation>能耗</translation>
        </message>
        <message>
            <source>carbon</source>
            <translation>碳排放</translation>
        </message>
        <message>
            <source>example</source>
            <translation>示例</translation>
        </message>
        <message>
            <source>part</source>
            <translation>类别</translation>
        </message>
        <message>
            <source>terms</source>
            <translation>计费方式</translation>
        </message>
        <message>
            <source>nodes</source>
            <translation>节点数</translation>
        </message>
        <message>
            <source>quantity</source>
            <translation>用量</translation>
        </message>
        <message>
            <source>unit</source>
            <translation>单位</translation>
        </message>
        <message>
            <source>currency</source>
            <translation>币种</translation>
        </message>
        <message>
            <source>date</source>
            <translation>日期</translation>
        </message>
        <message>
            <source>CSV, one table a file (tasks, attempts, transfers, nodes, links, metrics, decisions, parts, workloads, additions, bill, payers, incumbents, records)</source>
            <translation>CSV，每个文件一张表（tasks、attempts、transfers、nodes、links、metrics、decisions、parts、workloads、additions、bill、payers、incumbents、records）</translation>
        </message>
        <message>
            <source>It is first in the queue and has no room (cores needed: %1, free: %2).</source>
            <translation>它排在队首，但空位不够（需要 %1 个核心，空闲 %2 个）。</translation>
        </message>
        <message>
            <source>It is first in the queue and has no room (cores needed: %1, free: %2) until %3 should end at %4.</source>
            <translation>它排在队首，但空位不够（需要 %1 个核心，空闲 %2 个），要等 %3 结束，预计在 %4。</translation>
        </message>
        <message>
            <source>It is first in the queue and has no room (cores needed: %1, free: %2) until %3 should end at %4. Reserved for it: %5.</source>
            <translation>它排在队首，但空位不够（需要 %1 个核心，空闲 %2 个），要等 %3 结束，预计在 %4。已为它预留：%5。</translation>
        </message>
        <message>
            <source>It stands behind %1, which has no room and which no job may pass.</source>
            <translation>它排在 %1 后面；那个作业空位不够，又不允许插队。</translation>
        </message>
        <message>
            <source>It has no room (cores needed: %1, free: %2).</source>
            <translation>空位不够（需要 %1 个核心，空闲 %2 个）。</translation>
        </message>
        <message>
            <source>It would fit, but the scheduler holds cores back for %1 until %2 (it needs %3), and the estimate of %4 ends later.</source>
            <translation>它放得下，但调度器为 %1 把核心预留到 %2（那个作业需要 %3 个），而按申请时长 %4，它结束得更晚。</translation>
        </message>
        <message>
            <source>It would fit, but the scheduler holds %3 back for %1 until %2, and its estimate of %4 ends later.</source>
            <translation>它放得下，但调度器为 %1 把 %3 预留到 %2，而按申请时长 %4，它结束得更晚。</translation>
        </message>
        <message>
            <source>It has a reservation for %1; any earlier start would delay another job.</source>
            <translation>它预留在 %1 开始；再早就会耽误别的作业。</translation>
        </message>
        <message>
            <source>It has a reservation of %2 for %1; any earlier start would delay another job.</source>
            <translation>它预留了 %2，在 %1 开始；再早就会耽误别的作业。</translation>
        </message>
        <message>
            <source>It has no reservation yet: only %1 jobs get one.</source>
            <translation>它还没有预留：只有 %1 个作业能得到预留。</translation>
        </message>
        <message>
            <source>Its queue %1 runs as much as its limits allow.</source>
            <translation>它所在的队列 %1 已达到运行上限。</translation>
        </message>
        <message>
            <source>Its user runs as much as their limits allow.</source>
            <translation>它的用户已达到运行上限。</translation>
        </message>
        <message>
            <source>The nodes that are up are not enough for it (cores needed: %1).</source>
            <translation>在线的节点不够它用（需要 %1 个核心）。</translation>
        </message>
        <message>
            <source>It starts ahead of %1, which waits for more than running jobs.</source>
            <translation>它先于 %1 开始；那个作业等的不只是正在运行的作业。</translation>
        </message>
        <message>
            <source>It starts ahead of %1: its estimate of %3 ends before that job can start at %2.</source>
            <translation>它先于 %1 开始：按申请时长 %3，它会在那个作业能开始（%2）之前结束。</translation>
        </message>
        <message>
            <source>It starts ahead of %1, on cores that %1 does not need at %2.</source>
            <translation>它先于 %1 开始，用的是 %1 在 %2 不需要的核心。</translation>
        </message>
        <message>
            <source>%1 has a lower priority and is stopped for it.</source>
            <translation>%1 的优先级较低，被它抢占。</translation>
        </message>
        <message>
            <source>%2 jobs of lower priority are stopped for it, among them %1.</source>
            <translation>它抢占了 %2 个优先级较低的作业，其中有 %1。</translation>
        </message>
        <message>
            <source>It is stopped and requeued for %1, which has a higher priority.</source>
            <translation>它被优先级更高的 %1 抢占，重新排队。</translation>
        </message>
        <message>
            <source>At %1 it had to leave %2 for a job of higher priority, and was requeued.</source>
            <translation>%1 时它把 %2 让给优先级更高的作业，重新排队。</translation>
        </message>
        <message>
            <source>At %1 it had outlasted its estimate and was killed before it was done.</source>
            <translation>%1 时它超过了申请时长，未完成就被终止。</translation>
        </message>
        <message>
            <source>wait</source>
            <translation>等待</translation>
        </message>
        <message>
            <source>run time</source>
            <translation>运行时间</translation>
        </message>
        <message>
            <source>killed at its limit</source>
            <translation>因超时被终止</translation>
        </message>
        <message>
            <source>unfinished</source>
            <translation>未完成</translation>
        </message>
        <message>
            <source>missed its deadline</source>
            <translation>错过截止时间</translation>
        </message>
        <message>
            <source>batch queues</source>
            <translation>批处理队列</translation>
        </message>
        <message>
            <source>batch: first come first served; no job passes another</source>
            <translation>批处理：先来先服务；作业不得插队</translation>
        </message>
        <message>
            <source>batch: EASY backfilling; jobs may pass the first one if they leave it enough cores in time</source>
            <translation>批处理：EASY 回填；只要能按时给队首作业留足核心，后面的作业就可以先运行</translation>
        </message>
        <message>
            <source>batch: EASY backfilling as in Batsim; the first job reserves particular machines</source>
            <translation>批处理：与 Batsim 相同的 EASY 回填；队首作业预留指定的机器</translation>
        </message>
        <message>
            <source>batch: conservative backfilling; every job reserves a number of cores</source>
            <translation>批处理：保守回填；每个作业都预留一定数量的核心</translation>
        </message>
        <message>
            <source>batch: conservative backfilling; every job reserves particular machines</source>
            <translation>批处理：保守回填；每个作业都预留指定的机器</translation>
        </message>
        <message>
            <source>batch: the shortest estimate first; no job passes it</source>
            <translation>批处理：申请时长最短的作业优先；其他作业不得插队</translation>
        </message>
        <message>
            <source>batch: priorities from age, size and fair share as in Slurm, with backfilling</source>
            <translation>批处理：像 Slurm 一样按等待时间、规模和公平共享计算优先级，并回填</translation>
        </message>
        <message>
            <source>of the queue: by arrival, estimate, cores, earliest deadline, the job's own priority, or the greatest (wait + estimate) / estimate</source>
            <translation>队列顺序：按提交时间、申请时长、核心数、最早截止时间、作业自身的优先级，或（等待 + 申请时长）/ 申请时长的最大者</translation>
        </message>
        <message>
            <source>the first job stops running jobs of lower priority, which are requeued</source>
            <translation>队首作业抢占优先级较低的运行中作业，后者重新排队</translation>
        </message>
        <message>
            <source>the most jobs that hold a reservation, as Slurm's bf_max_job_test</source>
            <translation>最多有多少个作业持有预留，相当于 Slurm 的 bf_max_job_test</translation>
        </message>
        <message>
            <source>weight of the time that a job has waited</source>
            <translation>作业已等待时间的权重</translation>
        </message>
        <message>
            <source>weight of the part of the cluster that a job needs</source>
            <translation>作业所需集群比例的权重</translation>
        </message>
        <message>
            <source>weight of how little its user has run, against their share</source>
            <translation>公平共享的权重：用户相对其份额用得越少，得分越高</translation>
        </message>
        <message>
            <source>narrow jobs gain by their size, instead of wide ones</source>
            <translation>规模因子偏向小作业，而不是大作业</translation>
        </message>
        <message>
            <source>of waiting, after which the age counts in full</source>
            <translation>等待多久后，等待时间因子达到最大</translation>
        </message>
        <message>
            <source>the algorithm of fair share; tree is Fair Tree, the default of Slurm since 19.05</source>
            <translation>公平份额的算法；tree 即 Fair Tree，是 Slurm 自 19.05 起的默认算法</translation>
        </message>
        <message>
            <source>after which past use counts half</source>
            <translation>过去的用量经过多久只算一半</translation>
        </message>
        <message>
            <source>between two computations of all priorities</source>
            <translation>每隔多久重新计算所有优先级</translation>
        </message>
        <message>
            <source>how later jobs may pass</source>
            <translation>后面的作业如何回填</translation>
        </message>
        <message>
            <source>as jobs state them, else exact; the run time; that rounded up as users do; or that times a number drawn between 1 and the factor</source>
            <translation>作业申请的时长（未申请则用实际值）；实际运行时间；像用户那样向上取整；或乘以 1 到 factor 之间的随机数</translation>
        </message>
        <message>
            <source>estimates are so many times as long; 5 for random ones, else 1</source>
            <translation>申请时长放大的倍数；random 时默认为 5，否则为 1</translation>
        </message>
        <message>
            <source>what becomes of a job that outlasts the estimate it states</source>
            <translation>作业运行超过申请时长后如何处理</translation>
        </message>
        <message>
            <source>first job of the queue; the lowest nodes with room</source>
            <translation>队首作业；编号最小且有空余的节点</translation>
        </message>
        <message>
            <source>backfilled, as it ends before the first job of the queue can start; the lowest nodes with room</source>
            <translation>回填，因为它会在队首作业能够开始之前结束；编号最小且有空余的节点</translation>
        </message>
        <message>
            <source>backfilled on cores that the first job of the queue does not need; the lowest nodes with room</source>
            <translation>回填到队首作业用不到的核心上；编号最小且有空余的节点</translation>
        </message>
        <message>
            <source>its reservation has come; the earliest hole that delayed no job before it</source>
            <translation>预留时间已到；不推迟先前任何作业的最早空闲时段</translation>
        </message>
        <message>
            <source>node index, not compared</source>
            <translation>节点编号，不作比较</translation>
        </message>
        <message>
            <source>conservative backfilling promises every job its start, and cannot preempt</source>
            <translation>保守回填向每个作业承诺开始时间，因此不能抢占</translation>
        </message>
        <message>
            <source>there is no job in the file that ran to its end</source>
            <translation>文件中没有运行结束的作业</translation>
        </message>
        <message>
            <source>there is no job in the file</source>
            <translation>文件中没有作业</translation>
        </message>
        <message>
            <source>%1 is no date, such as %2</source>
            <translation>%1 不是日期；日期形如 %2</translation>
        </message>
        <message>
            <source>in %1 the day cannot be told from the month; write dates as %2</source>
            <translation>无法区分 %1 中的日和月；请把日期写成 %2</translation>
        </message>
        <message>
            <source>%1 and the times before it are not all dates or all seconds from the beginning</source>
            <translation>%1 与之前的时间不统一：应全是日期，或全是从开始算起的秒数</translation>
        </message>
        <message>
            <source>sacct was not asked how long the jobs ran; run %1</source>
            <translation>sacct 的输出没有作业的运行时间；请运行 %1</translation>
        </message>
        <message>
            <source>the job ends before it starts</source>
            <translation>作业的结束时间早于开始时间</translation>
        </message>
        <message>
            <source>the trace does not say how long the tasks ran; add %1 to trace.fields</source>
            <translation>跟踪文件没有任务的运行时间；请在 trace.fields 中加入 %1</translation>
        </message>
        <message>
            <source>no task ran: they were taken from the cache; open the trace of the run that computed them</source>
            <translation>没有任务运行过：它们都取自缓存；请打开实际计算它们的那次运行的跟踪文件</translation>
        </message>
        <message>
            <source>no profile is called %1</source>
            <translation>没有名为 %1 的 profile</translation>
        </message>
        <message>
            <source>no template is called %1</source>
            <translation>没有名为 %1 的模板</translation>
        </message>
        <message>
            <source>the templates make more tasks and dependencies than are accepted</source>
            <translation>模板生成的任务和依赖关系过多</translation>
        </message>
        <message>
            <source>the file holds no Workflow, WorkflowTemplate or CronWorkflow with a %1</source>
            <translation>文件中没有带 %1 的 Workflow、WorkflowTemplate 或 CronWorkflow</translation>
        </message>
        <message>
            <source>the workflow has no %1, or refers to a template in another file; append that behind %2</source>
            <translation>工作流没有 %1，或引用了其他文件中的模板；请把该文件附在 %2 之后</translation>
        </message>
        <message>
            <source>the file lists no node</source>
            <translation>文件中没有节点</translation>
        </message>
        <message>
            <source>the row has fewer columns than the heading; run sinfo -N -o %1</source>
            <translation>该行的列数少于表头；请运行 sinfo -N -o %1</translation>
        </message>
        <message>
            <source>invalid YAML</source>
            <translation>无效的 YAML</translation>
        </message>
        <message>
            <source>number of jobs; 1000 without a span</source>
            <translation>作业数；未给出 span 时为 1000</translation>
        </message>
        <message>
            <source>time during which jobs arrive, s; with a number of jobs it gives the rate</source>
            <translation>作业陆续到达的时长，s；与作业数一起给出时决定到达率</translation>
        </message>
        <message>
            <source>share of the capacity that the jobs ask for; 0.8 without a rate</source>
            <translation>作业所需占容量的比例；未给出到达率时为 0.8</translation>
        </message>
        <message>
            <source>cores that the load refers to</source>
            <translation>负载按多少个核心计算</translation>
        </message>
        <message>
            <source>jobs an hour, on average</source>
            <translation>平均每小时的作业数</translation>
        </message>
        <message>
            <source>mean time between two jobs, s</source>
            <translation>相邻作业的平均间隔，s</translation>
        </message>
        <message>
            <source>share by which the rate rises at the peak of a day and falls twelve hours later</source>
            <translation>到达率在每日高峰升高、十二小时后降低的比例</translation>
        </message>
        <message>
            <source>time of day at which most jobs arrive</source>
            <translation>一天中作业到达最多的时刻</translation>
        </message>
        <message>
            <source>rate on Saturday and Sunday over that on other days</source>
            <translation>周六、周日的到达率与其他日子之比</translation>
        </message>
        <message>
            <source>mean number of jobs that a user submits in one go</source>
            <translation>用户一次连续提交的平均作业数</translation>
        </message>
        <message>
            <source>mean time between the jobs of a burst, s; a hundredth of the mean gap without it</source>
            <translation>一次连续提交中作业的平均间隔，s；未给出时为平均间隔的百分之一</translation>
        </message>
        <message>
            <source>mean run time of a job, s; 1 h unless rate and load decide it</source>
            <translation>作业的平均运行时间，s；不由到达率和负载决定时为 1 h</translation>
        </message>
        <message>
            <source>distribution of run times</source>
            <translation>运行时间的分布</translation>
        </message>
        <message>
            <source>standard deviation over mean of lognormal, Weibull, Pareto and log-uniform run times</source>
            <translation>对数正态、韦布尔、帕累托和对数均匀分布的运行时间的标准差与均值之比</translation>
        </message>
        <message>
            <source>shape of Weibull or Pareto run times; replaces the spread</source>
            <translation>韦布尔或帕累托分布的运行时间的形状参数；设置后不再使用 spread</translation>
        </message>
        <message>
            <source>longer run times and estimates are cut to this, s</source>
            <translation>更长的运行时间和申请时长截断为此值，s</translation>
        </message>
        <message>
            <source>speed of a core that the run times refer to, flop/s</source>
            <translation>运行时间按多快的核心计算，flop/s</translation>
        </message>
        <message>
            <source>distribution of the cores of a job; auto is fixed with a width, else powers of two</source>
            <translation>作业核心数的分布；auto 在给出 width 时为固定值，否则为 2 的幂</translation>
        </message>
        <message>
            <source>mean cores of a job, where widths do not go from the least to the most</source>
            <translation>作业的平均核心数，用于不按最少到最多取值的分布</translation>
        </message>
        <message>
            <source>standard deviation over mean of lognormal, Weibull and Pareto widths</source>
            <translation>对数正态、韦布尔和帕累托分布的核心数的标准差与均值之比</translation>
        </message>
        <message>
            <source>fewest cores of a job</source>
            <translation>作业最少的核心数</translation>
        </message>
        <message>
            <source>most cores of a job; without it a quarter of the capacity, or all of it with a width</source>
            <translation>作业最多的核心数；未给出时为容量的四分之一，给出 width 时为全部容量</translation>
        </message>
        <message>
            <source>share of jobs that take one core whatever the distribution says</source>
            <translation>不论分布如何都只占一个核心的作业的比例</translation>
        </message>
        <message>
            <source>number of users</source>
            <translation>用户数</translation>
        </message>
        <message>
            <source>user k submits in proportion to 1 / k^skew</source>
            <translation>第 k 个用户的提交量与 1 / k^skew 成正比</translation>
        </message>
        <message>
            <source>queues by the time asked for, as short:1h;long, or by chance, as batch:90%;debug:10%</source>
            <translation>队列：按申请时长分，如 short:1h;long，或按概率分，如 batch:90%;debug:10%</translation>
        </message>
        <message>
            <source>time that users ask for; too-long is 1 to factor times the run time, scaled always factor times</source>
            <translation>用户的申请时长；too-long 为运行时间的 1 到 factor 倍，scaled 总是 factor 倍</translation>
        </message>
        <message>
            <source>by how much estimates are too long</source>
            <translation>申请时长偏长的倍数</translation>
        </message>
        <message>
            <source>time after its submission by which a job should have finished, s; 0 is none</source>
            <translation>作业应在提交后多久之内完成，s；0 表示没有截止时间</translation>
        </message>
        <message>
            <source>run times of the job that are added to its deadline</source>
            <translation>截止时间再加上作业运行时间的多少倍</translation>
        </message>
        <message>
            <source>round submissions, run times and estimates up to whole seconds, as logs have them</source>
            <translation>像作业日志那样，把提交时间、运行时间和申请时长向上取整到秒</translation>
        </message>
        <message>
            <source>Jobs of a batch system, with widths, users, estimates and a daily pattern</source>
            <translation>批处理系统的作业：有核心数、用户、申请时长和昼夜规律</translation>
        </message>
        <message>
            <source>standard deviation over mean of a lognormal, Weibull, Pareto or log-uniform distribution</source>
            <translation>对数正态、韦布尔、帕累托或对数均匀分布的标准差与均值之比</translation>
        </message>
        <message>
            <source>scaling, accelerators, items, runtimes by node, fractions of bytes, release times, priorities, parts and places, additions, estimates, deadlines, users, queues</source>
            <translation>扩展性、加速器、条目、各节点的运行时间、不足一字节的部分、释放时间、优先级、份数与位置、运行中加入的任务、申请时长、截止时间、用户、队列</translation>
        </message>
        <message>
            <source>kinds, cores, scaling, memory, accelerators, items, runtimes by node, files with several readers, workflow inputs, files nobody reads, release times, priorities, parts and places, additions, estimates, deadlines, users, queues</source>
            <translation>类别、核心数、扩展性、内存、加速器、条目、各节点的运行时间、由多个任务读取的文件、工作流输入、没有任务读取的文件、释放时间、优先级、份数与位置、运行中加入的任务、申请时长、截止时间、用户、队列</translation>
        </message>
        <message>
            <source>scaling, items, runtimes by node, files with several readers, workflow inputs, files nobody reads, release times, priorities, parts and places, additions, estimates, deadlines, users, queues</source>
            <translation>扩展性、条目、各节点的运行时间、由多个任务读取的文件、工作流输入、没有任务读取的文件、释放时间、优先级、份数与位置、运行中加入的任务、申请时长、截止时间、用户、队列</translation>
        </message>
        <message>
            <source>names, kinds, cores, scaling, memory, accelerators, items, runtimes by node, files with several readers, workflow inputs, files nobody reads, release times, priorities, parts and places, additions, estimates, deadlines, users, queues</source>
            <translation>名称、类别、核心数、扩展性、内存、加速器、条目、各节点的运行时间、由多个任务读取的文件、工作流输入、没有任务读取的文件、释放时间、优先级、份数与位置、运行中加入的任务、申请时长、截止时间、用户、队列</translation>
        </message>
        <message>
            <source>SWF log of the run, with waits</source>
            <translation>运行的 SWF 作业日志，含等待时间</translation>
        </message>
        <message>
            <source>Standard Workload Format (SWF)</source>
            <translation>标准工作负载格式（SWF）</translation>
        </message>
        <message>
            <source>names, data, all dependencies of a task but one, places, priorities, deadlines</source>
            <translation>名称、数据、每个任务除一个以外的依赖、位置、优先级、截止时间</translation>
        </message>
        <message>
            <source>the simulated run ends with the recorded one</source>
            <translation>仿真的运行与记录同时结束</translation>
        </message>
        <message>
            <source>the simulated run ends %1 % earlier than the recorded one</source>
            <translation>仿真的运行比记录早结束 %1%</translation>
        </message>
        <message>
            <source>the simulated run ends %1 % later than the recorded one</source>
            <translation>仿真的运行比记录晚结束 %1%</translation>
        </message>
        <message>
            <source>the simulated day ends with the recorded one</source>
            <translation>仿真的这一天与记录同时结束</translation>
        </message>
        <message>
            <source>the simulated day ends %1 % earlier than the recorded one</source>
            <translation>仿真的这一天比记录早结束 %1%</translation>
        </message>
        <message>
            <source>the simulated day ends %1 % later than the recorded one</source>
            <translation>仿真的这一天比记录晚结束 %1%</translation>
        </message>
        <message>
            <source>the simulated week ends with the recorded one</source>
            <translation>仿真的这一周与记录同时结束</translation>
        </message>
        <message>
            <source>the simulated week ends %1 % earlier than the recorded one</source>
            <translation>仿真的这一周比记录早结束 %1%</translation>
        </message>
        <message>
            <source>the simulated week ends %1 % later than the recorded one</source>
            <translation>仿真的这一周比记录晚结束 %1%</translation>
        </message>
        <message>
            <source>the simulated month ends with the recorded one</source>
            <translation>仿真的这个月与记录同时结束</translation>
        </message>
        <message>
            <source>the simulated month ends %1 % earlier than the recorded one</source>
            <translation>仿真的这个月比记录早结束 %1%</translation>
        </message>
        <message>
            <source>the simulated month ends %1 % later than the recorded one</source>
            <translation>仿真的这个月比记录晚结束 %1%</translation>
        </message>
        <message>
            <source>the simulated year ends with the recorded one</source>
            <translation>仿真的这一年与记录同时结束</translation>
        </message>
        <message>
            <source>the simulated year ends %1 % earlier than the recorded one</source>
            <translation>仿真的这一年比记录早结束 %1%</translation>
        </message>
        <message>
            <source>the simulated year ends %1 % later than the recorded one</source>
            <translation>仿真的这一年比记录晚结束 %1%</translation>
        </message>
        <message>
            <source>waits are right on average</source>
            <translation>等待时间的平均值相符</translation>
        </message>
        <message>
            <source>waits are %1 on average where the log has %2</source>
            <translation>等待时间平均为 %1，而日志中为 %2</translation>
        </message>
        <message>
            <source>waits are %1 % too short</source>
            <translation>等待时间偏短 %1%</translation>
        </message>
        <message>
            <source>waits are %1 % too long</source>
            <translation>等待时间偏长 %1%</translation>
        </message>
        <message>
            <source>run times are right on average</source>
            <translation>运行时间的平均值相符</translation>
        </message>
        <message>
            <source>run times are %1 on average where the log has %2</source>
            <translation>运行时间平均为 %1，而日志中为 %2</translation>
        </message>
        <message>
            <source>run times are %1 % too short</source>
            <translation>运行时间偏短 %1%</translation>
        </message>
        <message>
            <source>run times are %1 % too long</source>
            <translation>运行时间偏长 %1%</translation>
        </message>
        <message>
            <source>the first job that differs is %1, which starts at %2 in the log and %3 earlier in the simulation</source>
            <translation>第一个不一致的作业是 %1：日志中在 %2 开始，仿真中早 %3</translation>
        </message>
        <message>
            <source>the first job that differs is %1, which starts at %2 in the log and %3 later in the simulation</source>
            <translation>第一个不一致的作业是 %1：日志中在 %2 开始，仿真中晚 %3</translation>
        </message>
        <message>
            <source>the simulation does not finish</source>
            <translation>仿真没有完成</translation>
        </message>
        <message>
            <source>the log does not say when it ends</source>
            <translation>日志没有说明何时结束</translation>
        </message>
        <message>
            <source>the log does not say when its tasks ran, so only the ends are compared</source>
            <translation>日志没有说明各任务何时运行，所以只比较结束时间</translation>
        </message>
        <message>
            <source>%1 of %2 starts agree within %3</source>
            <translation>%2 个开始时间中有 %1 个相差不到 %3</translation>
        </message>
        <message>
            <source>no job of the log waited, or it does not say so: it is no test of the scheduler</source>
            <translation>日志中没有作业等待过，或者没有记下等待：它不能检验调度器</translation>
        </message>
        <message>
            <source>jobs that do not end in the simulation are left out: %1</source>
            <translation>在仿真中没有结束的作业不计入：%1 个</translation>
        </message>
        <message>
            <source>jobs that the simulation kills at their estimates: %1</source>
            <translation>在仿真中因达到申请时长而被终止的作业：%1 个</translation>
        </message>
        <message>
            <source>jobs without times in the log are left out: %1</source>
            <translation>日志中没有时间的作业不计入：%1 个</translation>
        </message>
        <message>
            <source>the difference lies in waiting, not in running</source>
            <translation>差异出在等待，而不在运行</translation>
        </message>
        <message>
            <source>the difference lies in running, not in waiting</source>
            <translation>差异出在运行，而不在等待</translation>
        </message>
        <message>
            <source>%1 % of the difference lies in waiting, the rest in running</source>
            <translation>差异的 %1% 出在等待，其余出在运行</translation>
        </message>
        <message>
            <source>%1 % of the difference in %2 % of the jobs</source>
            <translation>占作业的 %2%，却占差异的 %1%</translation>
        </message>
        <message>
            <source>jobs of one core</source>
            <translation>单核作业</translation>
        </message>
        <message>
            <source>jobs of %1 to %2 cores</source>
            <translation>占用 %1 到 %2 个核心的作业</translation>
        </message>
        <message>
            <source>jobs that ran %1 to %2</source>
            <translation>运行了 %1 到 %2 的作业</translation>
        </message>
        <message>
            <source>jobs that ran %1 or more</source>
            <translation>运行了至少 %1 的作业</translation>
        </message>
        <message>
            <source>the queue %1</source>
            <translation>队列 %1</translation>
        </message>
        <message>
            <source>the user %1</source>
            <translation>用户 %1</translation>
        </message>
        <message>
            <source>tasks of the kind %1</source>
            <translation>类别为 %1 的任务</translation>
        </message>
        <message>
            <source>jobs that came from %1 to %2</source>
            <translation>在 %1 到 %2 之间到达的作业</translation>
        </message>
        <message>
            <source>one core</source>
            <translation>1 个核心</translation>
        </message>
        <message>
            <source>%1 to %2 cores</source>
            <translation>%1 到 %2 个核心</translation>
        </message>
        <message>
            <source>%1 to %2</source>
            <translation>%1 到 %2</translation>
        </message>
        <message>
            <source>%1 or more</source>
            <translation>至少 %1</translation>
        </message>
        <message>
            <source>no group of jobs has much more than its share of the difference</source>
            <translation>没有哪一类作业的差异明显超出其所占比例</translation>
        </message>
        <message>
            <source>the log uses more than the cluster's %1 cores for %2, at least %3 at %4</source>
            <translation>日志中有 %2 的时间用到的核心多于集群的 %1 个，在 %4 时至少为 %3 个</translation>
        </message>
        <message>
            <source>jobs waited although the log never uses more than %1 of the cluster's %2 cores</source>
            <translation>日志最多只用到集群 %2 个核心中的 %1 个，却有作业在等待</translation>
        </message>
        <message>
            <source>from %1 to %2 jobs waited and none ran, which looks like downtime</source>
            <translation>从 %1 到 %2 有作业等待却没有作业运行，像是停机时间</translation>
        </message>
        <message>
            <source>%1 such stretches last %2 in all</source>
            <translation>这样的时段有 %1 个，共 %2</translation>
        </message>
        <message>
            <source>no other setting comes closer to the first %1 jobs of the log</source>
            <translation>没有别的设置更接近日志的前 %1 个作业</translation>
        </message>
        <message>
            <source>that is still %1 % of the time that a job waits and runs</source>
            <translation>这仍相当于作业等待和运行总时间的 %1%</translation>
        </message>
        <message>
            <source>the fit helps</source>
            <translation>拟合有效</translation>
        </message>
        <message>
            <source>the fit does not help</source>
            <translation>拟合没有帮助</translation>
        </message>
        <message>
            <source>on the %1 jobs that it has not seen, starts and ends are off by %2 on average, and by %3 without it</source>
            <translation>在未参与拟合的 %1 个作业上，开始和结束时间平均相差 %2，不拟合时相差 %3</translation>
        </message>
        <message>
            <source>the workload is no log or trace that says when its tasks ran</source>
            <translation>该工作负载不是记有任务运行时刻的日志或跟踪文件</translation>
        </message>
        <message>
            <source>a fit needs the starts and ends of at least %1 jobs, some to fit on and others to judge by</source>
            <translation>拟合至少需要 %1 个作业的开始和结束时间，一部分用于拟合，其余用于检验</translation>
        </message>
        <message>
            <source>the log has %1</source>
            <translation>日志中有 %1 个</translation>
        </message>
        <message>
            <source>%1 task asks for more cores than there are</source>
            <translation>%1 个任务要求的核心比全部节点的还多</translation>
        </message>
        <message>
            <source>%1 tasks ask for more cores than there are</source>
            <translation>%1 个任务要求的核心比全部节点的还多</translation>
        </message>
        <message>
            <source>%1 task asks for more cores than any node has</source>
            <translation>%1 个任务要求的核心比任何节点都多</translation>
        </message>
        <message>
            <source>%1 tasks ask for more cores than any node has</source>
            <translation>%1 个任务要求的核心比任何节点都多</translation>
        </message>
        <message>
            <source>unknown measure %1</source>
            <translation>未知的指标 %1</translation>
        </message>
        <message>
            <source>%1 lists them</source>
            <translation>%1 会列出全部</translation>
        </message>
        <message>
            <source>a goal compares a measure with a limit</source>
            <translation>目标是把一个指标与一个限值相比较</translation>
        </message>
        <message>
            <source>write it as %1, %2 or %3</source>
            <translation>写法如 %1、%2 或 %3</translation>
        </message>
        <message>
            <source>%1 needs a unit, such as s, min or h</source>
            <translation>%1 需要单位，如 s、min 或 h</translation>
        </message>
        <message>
            <source>%1 is no time of day</source>
            <translation>%1 不是一个时刻</translation>
        </message>
        <message>
            <source>this measure is a count, not a share</source>
            <translation>这个指标是计数，不是比例</translation>
        </message>
        <message>
            <source>jobs that end in time today are killed at their estimate, %1 in all</source>
            <translation>目前能按时结束的作业会因超出申请时长而被终止，共 %1 个</translation>
        </message>
        <message>
            <source>the nodes it manages: names, labels, groups or ranges such as n4..n9, with blanks between</source>
            <translation>它管理的节点：名称、标签、分组或 n4..n9 这样的范围，以空格分隔</translation>
        </message>
        <message>
            <source>fewest nodes it keeps</source>
            <translation>至少保留的节点数</translation>
        </message>
        <message>
            <source>most nodes it has at once; unset: all it manages</source>
            <translation>同时拥有的最多节点数；不填则为它管理的全部节点</translation>
        </message>
        <message>
            <source>nodes that are up at the start; unset: the fewest it would keep then</source>
            <translation>开始时在线的节点数；不填则为此时应保留的最少节点数</translation>
        </message>
        <message>
            <source>time from the order of a node, which is paid from then, until it takes work</source>
            <translation>从申请节点（此时开始计费）到节点接收任务的时间</translation>
        </message>
        <message>
            <source>time between two looks at the cluster</source>
            <translation>两次查看集群之间的时间</translation>
        </message>
        <message>
            <source>Kubernetes' horizontal pod autoscaler: keeps the use of the nodes near a target</source>
            <translation>Kubernetes 水平自动伸缩器：使节点利用率接近目标</translation>
        </message>
        <message>
            <source>use of the cores it aims at, in per cent</source>
            <translation>目标核心利用率，百分比</translation>
        </message>
        <message>
            <source>it keeps the nodes while use over target is this near to 1</source>
            <translation>利用率与目标之比和 1 相差不超过此值时，节点数不变</translation>
        </message>
        <message>
            <source>nodes it may add in one upPeriod; 0: no such policy</source>
            <translation>每个 upPeriod 内可增加的节点数；0 表示没有此策略</translation>
        </message>
        <message>
            <source>per cent it may add in one upPeriod; 0: no such policy</source>
            <translation>每个 upPeriod 内可增加的百分比；0 表示没有此策略</translation>
        </message>
        <message>
            <source>the period of the policies for growing</source>
            <translation>扩容策略的周期</translation>
        </message>
        <message>
            <source>the policy for growing that counts: that of the largest or smallest step, or none</source>
            <translation>采用哪个扩容策略：步长最大的、最小的，或不扩容</translation>
        </message>
        <message>
            <source>it grows to the lowest recommendation of this time</source>
            <translation>扩容到这段时间内最低的建议值</translation>
        </message>
        <message>
            <source>nodes it may remove in one downPeriod; 0: no such policy</source>
            <translation>每个 downPeriod 内可移除的节点数；0 表示没有此策略</translation>
        </message>
        <message>
            <source>per cent it may remove in one downPeriod; 0: no such policy</source>
            <translation>每个 downPeriod 内可移除的百分比；0 表示没有此策略</translation>
        </message>
        <message>
            <source>the period of the policies for shrinking</source>
            <translation>缩容策略的周期</translation>
        </message>
        <message>
            <source>the policy for shrinking that counts: that of the largest or smallest step, or none</source>
            <translation>采用哪个缩容策略：步长最大的、最小的，或不缩容</translation>
        </message>
        <message>
            <source>it shrinks to the highest recommendation of this time</source>
            <translation>缩容到这段时间内最高的建议值</translation>
        </message>
        <message>
            <source>Kubernetes' cluster autoscaler: packs the tasks that fit nowhere onto new nodes</source>
            <translation>Kubernetes 集群自动伸缩器：把无处可放的任务装入新节点</translation>
        </message>
        <message>
            <source>how it chooses among kinds of nodes</source>
            <translation>如何在各类节点中选择</translation>
        </message>
        <message>
            <source>most tasks it reckons with on one node</source>
            <translation>一个节点上最多按多少个任务计算</translation>
        </message>
        <message>
            <source>per cent of cores and memory in use below which a node may go</source>
            <translation>核心和内存的占用低于此百分比时，节点可以释放</translation>
        </message>
        <message>
            <source>how long a node is not needed before it goes</source>
            <translation>节点多久不被需要后释放</translation>
        </message>
        <message>
            <source>no node goes for so long after one was ordered</source>
            <translation>申请节点后，这段时间内不释放节点</translation>
        </message>
        <message>
            <source>most empty nodes it removes in one look</source>
            <translation>每次最多移除的空节点数</translation>
        </message>
        <message>
            <source>it cuts off tasks that fit on other nodes; false: only empty nodes go</source>
            <translation>中断可放到其他节点上的任务；false 表示只释放空节点</translation>
        </message>
        <message>
            <source>Spark's dynamic allocation: doubles its request for as long as tasks wait</source>
            <translation>Spark 动态分配：只要有任务等待，申请量就逐次加倍</translation>
        </message>
        <message>
            <source>share of the tasks that it wants nodes for</source>
            <translation>为多大比例的任务申请节点</translation>
        </message>
        <message>
            <source>how long tasks wait before the first request</source>
            <translation>任务等待多久后首次申请</translation>
        </message>
        <message>
            <source>time between further requests</source>
            <translation>后续申请之间的时间</translation>
        </message>
        <message>
            <source>how long a node is idle before it goes</source>
            <translation>节点空闲多久后释放</translation>
        </message>
        <message>
            <source>Dask's adaptive cluster: as many nodes as would do the known work in a given time</source>
            <translation>Dask 自适应集群：节点数足以在给定时间内完成已知的工作</translation>
        </message>
        <message>
            <source>time in which the known work should be done</source>
            <translation>已知的工作应在多长时间内完成</translation>
        </message>
        <message>
            <source>looks in a row that find a node idle before it goes</source>
            <translation>连续多少次发现节点空闲后释放它</translation>
        </message>
        <message>
            <source>the busy nodes, and one more for every so many waiting tasks</source>
            <translation>保留繁忙的节点，每有若干等待的任务再加一个</translation>
        </message>
        <message>
            <source>waiting tasks for each new node; unset: as many as fit on one</source>
            <translation>每个新节点对应的等待任务数；不填则为一个节点能容纳的数量</translation>
        </message>
        <message>
            <source>idle nodes it keeps beyond that</source>
            <translation>额外保留的空闲节点数</translation>
        </message>
        <message>
            <source>so many nodes at stated hours of the week, and the minimum at other times</source>
            <translation>在一周的指定时段保持指定的节点数，其余时间保持下限</translation>
        </message>
        <message>
            <source>days, times and nodes, with semicolons between several; without days: daily</source>
            <translation>星期、时段和节点数，多项以分号分隔；不写星期则为每天</translation>
        </message>
        <message>
            <source>how long before their hours nodes are ordered</source>
            <translation>在时段开始前多久申请节点</translation>
        </message>
        <message>
            <source>keeps its nodes until the action of an alert scales them</source>
            <translation>节点数保持不变，只由告警的动作来伸缩</translation>
        </message>
        <message>
            <source>tells somebody, with the other alerts of its group</source>
            <translation>与同组的其他告警一起发出通知</translation>
        </message>
        <message>
            <source>has the autoscaler order nodes or give them back</source>
            <translation>让自动伸缩器申请或归还节点</translation>
        </message>
        <message>
            <source>nodes more; negative: fewer</source>
            <translation>增加的节点数；负数表示减少</translation>
        </message>
        <message>
            <source>nodes in all, in place of 'by'</source>
            <translation>节点总数，代替 by</translation>
        </message>
        <message>
            <source>again after this time while the alert fires; unset: once</source>
            <translation>告警触发期间每隔这么久再做一次；不设置则只做一次</translation>
        </message>
        <message>
            <source>the node takes no new work</source>
            <translation>该节点不再接收新任务</translation>
        </message>
        <message>
            <source>the node; empty: the one that the alert is about</source>
            <translation>节点；留空表示告警所指的节点</translation>
        </message>
        <message>
            <source>so long; unset: until the alert is resolved</source>
            <translation>持续时间；不设置则直到告警解除</translation>
        </message>
        <message>
            <source>the node is switched off and declared dead, so that its tasks, its scheduler and its roles go to others</source>
            <translation>关闭该节点并宣告其死亡，它的任务、调度器和角色转到其他节点</translation>
        </message>
        <message>
            <source>after this time it is switched on again</source>
            <translation>这么久之后重新开机</translation>
        </message>
        <message>
            <source>ends the run</source>
            <translation>结束运行</translation>
        </message>
        <message>
            <source>the monitor's series in Prometheus's text format</source>
            <translation>监控的时间序列，Prometheus 文本格式</translation>
        </message>
        <message>
            <source>the monitor's series as OpenMetrics, for backfilling</source>
            <translation>监控的时间序列，OpenMetrics 格式，用于回填</translation>
        </message>
        <message>
            <source>what happens between two scrapes</source>
            <translation>两次采集之间发生的事</translation>
        </message>
        <message>
            <source>a file system on the nodes' disks: blocks in copies or codes, repaired after failures</source>
            <translation>节点磁盘上的文件系统：数据块以副本或纠删码保存，故障后自动修复</translation>
        </message>
        <message>
            <source>copies of a block</source>
            <translation>每个数据块的副本数</translation>
        </message>
        <message>
            <source>rs: a Reed-Solomon code instead of copies</source>
            <translation>rs：用 Reed-Solomon 纠删码代替副本</translation>
        </message>
        <message>
            <source>units of the code that give a block back</source>
            <translation>恢复一个数据块所需的分片数</translation>
        </message>
        <message>
            <source>further units of the code</source>
            <translation>纠删码的校验分片数</translation>
        </message>
        <message>
            <source>where copies go: rack, spread, random, window[size=N] or copysets[scatter=N]</source>
            <translation>副本的放置方式：rack（按机架）、spread、random、window[size=N] 或 copysets[scatter=N]</translation>
        </message>
        <message>
            <source>size of a block, or of one unit of a code, B</source>
            <translation>数据块或纠删码一个分片的大小，B</translation>
        </message>
        <message>
            <source>what a node of a write pipeline gets before it sends on, B</source>
            <translation>写入流水线中的节点收到多少数据后开始转发，B</translation>
        </message>
        <message>
            <source>room for blocks on a node, B; 0 = unlimited</source>
            <translation>每个节点存放数据块的容量，B；0 表示不限</translation>
        </message>
        <message>
            <source>time between two heartbeats of a node, s</source>
            <translation>节点两次心跳的间隔，s</translation>
        </message>
        <message>
            <source>time between two searches for dead nodes, s</source>
            <translation>两次查找死亡节点的间隔，s</translation>
        </message>
        <message>
            <source>silence after which clients avoid a node, s</source>
            <translation>节点沉默多久后客户端避开它，s</translation>
        </message>
        <message>
            <source>silence after which a node's blocks are copied anew, s; else 2 recheck + 10 heartbeat</source>
            <translation>节点沉默多久后补齐其副本，s；不填则为 2 recheck + 10 heartbeat（心跳间隔）</translation>
        </message>
        <message>
            <source>what a client loses on a node that is down and not yet stale, s</source>
            <translation>客户端在已宕机但尚未过期的节点上耗费的时间，s</translation>
        </message>
        <message>
            <source>whether a node that is repaired still has its blocks</source>
            <translation>修复后的节点是否还保有其数据块</translation>
        </message>
        <message>
            <source>until a standby or a restarted name server serves, s</source>
            <translation>备用或重启的 NameNode 开始服务所需的时间，s</translation>
        </message>
        <message>
            <source>time between two rounds of repairs, s</source>
            <translation>两轮修复的间隔，s</translation>
        </message>
        <message>
            <source>repairs begun in a round, for each live node; 0 = nothing is repaired</source>
            <translation>每轮按每个存活节点发起的修复数；0 表示不修复</translation>
        </message>
        <message>
            <source>repairs that a node sends at once</source>
            <translation>一个节点同时发送的修复数</translation>
        </message>
        <message>
            <source>the same, for blocks that one more failure would lose</source>
            <translation>同上，用于再出一次故障就会丢失的数据块</translation>
        </message>
        <message>
            <source>most bandwidth of one stream of a repair, B/s; 0 = unlimited</source>
            <translation>一条修复流的最大带宽，B/s；0 表示不限</translation>
        </message>
        <message>
            <source>from the order of a repair that fails to its next try, s</source>
            <translation>失败的修复从下达到再次尝试的时间，s</translation>
        </message>
        <message>
            <source>how fast a node decodes the units it has read, B/s</source>
            <translation>节点解码已读分片的速度，B/s</translation>
        </message>
        <message>
            <source>a corrupt copy is found when it is read or scanned; else it is served and copied</source>
            <translation>损坏的副本在读取或扫描时被发现；否则会被照常读取和复制</translation>
        </message>
        <message>
            <source>time in which a node verifies all its blocks, s; 0 = never</source>
            <translation>节点校验其全部数据块的周期，s；0 表示从不校验</translation>
        </message>
        <message>
            <source>move blocks from full nodes to empty ones</source>
            <translation>把数据块从较满的节点移到较空的节点</translation>
        </message>
        <message>
            <source>how far from the mean a node may be, as a share of its capacity, or of the mean where that is unlimited</source>
            <translation>节点可偏离平均值多少，按其容量的比例计；容量不限时按平均值的比例计</translation>
        </message>
        <message>
            <source>bandwidth of a node for the balancer, B/s</source>
            <translation>每个节点用于均衡的带宽，B/s</translation>
        </message>
        <message>
            <source>The scenario has no file system, so its nodes are taken to keep the data.</source>
            <translation>场景中没有文件系统，因此假定数据存放在它的各个节点上。</translation>
        </message>
        <message>
            <source>No random failure of the scenario destroys a node's data.</source>
            <translation>场景中的随机故障都不会毁掉节点上的数据。</translation>
        </message>
        <message>
            <source>The file system repairs nothing.</source>
            <translation>文件系统不做任何修复。</translation>
        </message>
        <message>
            <source>Failures of regions and domains are left out.</source>
            <translation>未计入区域和故障域的故障。</translation>
        </message>
        <message>
            <source>Times between failures are taken as exponential, with the scenario's means.</source>
            <translation>故障间隔按指数分布计算，均值取自场景。</translation>
        </message>
        <message>
            <source>Bursts within a rack, of racks, or of failures that destroy nothing are left out.</source>
            <translation>未计入机架内部、机架之间以及不毁坏数据的连锁故障。</translation>
        </message>
        <message>
            <source>an object store: whole files by request, with latency, limits, and caches on the nodes</source>
            <translation>对象存储：按请求读写整个文件，有延迟、限流和节点缓存</translation>
        </message>
        <message>
            <source>mean time to the first byte of a request, s</source>
            <translation>请求到收到首字节的平均时间，s</translation>
        </message>
        <message>
            <source>the same for writing, s; else latency</source>
            <translation>写入时的同一时间，s；默认同读取延迟（latency）</translation>
        </message>
        <message>
            <source>spread of the latency, which is log-normal; 0 = always the same</source>
            <translation>延迟（对数正态分布）的离散程度；0 = 固定不变</translation>
        </message>
        <message>
            <source>most bandwidth of one connection, B/s; 0 = unlimited</source>
            <translation>单个连接的最大带宽，B/s；0 = 不限</translation>
        </message>
        <message>
            <source>what one request carries, B; 0 = a whole file</source>
            <translation>一个请求传输的数据量，B；0 = 整个文件</translation>
        </message>
        <message>
            <source>parts of one file that are on their way at once</source>
            <translation>一个文件同时传输的分段数</translation>
        </message>
        <message>
            <source>requests to read that the store takes a second; 0 = unlimited</source>
            <translation>每秒接受的读请求数；0 = 不限</translation>
        </message>
        <message>
            <source>requests to write that the store takes a second; 0 = unlimited</source>
            <translation>每秒接受的写请求数；0 = 不限</translation>
        </message>
        <message>
            <source>from a transfer that breaks off to its next try, s</source>
            <translation>传输中断到重试的时间，s</translation>
        </message>
        <message>
            <source>tries of one transfer before the run fails</source>
            <translation>一次传输最多尝试的次数，用完则运行失败</translation>
        </message>
        <message>
            <source>room on each node for files that it has read, B</source>
            <translation>每个节点缓存已读文件的空间，B</translation>
        </message>
        <message>
            <source>how fast a node reads from its cache, B/s; 0 = at once</source>
            <translation>节点读缓存的速度，B/s；0 = 不耗时</translation>
        </message>
        <message>
            <source>which file leaves a full cache: the one unused longest, or the oldest</source>
            <translation>缓存满时淘汰哪个文件：最久未用的，或最早放入的</translation>
        </message>
        <message>
            <source>a node also caches what it writes</source>
            <translation>节点也缓存自己写入的文件</translation>
        </message>
        <message>
            <source>requests that read from the object store</source>
            <translation>对象存储的读请求数</translation>
        </message>
        <message>
            <source>requests that write to the object store</source>
            <translation>对象存储的写请求数</translation>
        </message>
        <message>
            <source>reads and writes that waited for the object store's limit of requests</source>
            <translation>因对象存储限流而等待的读写次数</translation>
        </message>
        <message>
            <source>data in the object store, at the end</source>
            <translation>结束时对象存储中的数据量</translation>
        </message>
        <message>
            <source>of the files that nodes read, those from their own cache</source>
            <translation>节点读取的文件中命中本地缓存的比例</translation>
        </message>
        <message>
            <source>data that nodes read from their own cache</source>
            <translation>节点从本地缓存读取的数据量</translation>
        </message>
        <message>
            <source>files that left a cache to make room</source>
            <translation>为腾出空间而移出缓存的文件数</translation>
        </message>
        <message>
            <source>memoryless: as likely at any age</source>
            <translation>无记忆：与已运行多久无关</translation>
        </message>
        <message>
            <source>ageing, or failures that come in clusters</source>
            <translation>老化，或成簇出现的故障</translation>
        </message>
        <message>
            <source>below 1 failures become rarer with age, above 1 more frequent</source>
            <translation>小于 1 时故障随时间变少，大于 1 时变多</translation>
        </message>
        <message>
            <source>mostly short, now and then very long</source>
            <translation>多数很短，偶尔很长</translation>
        </message>
        <message>
            <source>standard deviation of the time's logarithm</source>
            <translation>时间的对数的标准差</translation>
        </message>
        <message>
            <source>always the mean</source>
            <translation>总是等于均值</translation>
        </message>
        <message>
            <source>a factor of median 1</source>
            <translation>中位数为 1 的倍数</translation>
        </message>
        <message>
            <source>a factor of at least 1 with a heavy tail</source>
            <translation>至少为 1 的重尾倍数</translation>
        </message>
        <message>
            <source>the smaller, the heavier the tail; the mean is shape / (shape - 1)</source>
            <translation>越小尾部越重；均值为 shape / (shape - 1)</translation>
        </message>
        <message>
            <source>a factor of mean 1</source>
            <translation>均值为 1 的倍数</translation>
        </message>
        <message>
            <source>always the same factor</source>
            <translation>固定的倍数</translation>
        </message>
        <message>
            <source>standard deviation of the factor's logarithm</source>
            <translation>倍数的对数的标准差</translation>
        </message>
        <message>
            <source>Allow a task %1 attempts</source>
            <translation>允许每个任务尝试 %1 次</translation>
        </message>
        <message>
            <source>Back off from %1, with full jitter</source>
            <translation>从 %1 开始退避，并使用完全抖动</translation>
        </message>
        <message>
            <source>Stop a try that has timed out</source>
            <translation>停止已超时的尝试</translation>
        </message>
        <message>
            <source>Limit retries to a tenth of the first tries</source>
            <translation>把重试限制在首次尝试的十分之一以内</translation>
        </message>
        <message>
            <source>Wait %1 before a timeout</source>
            <translation>等待 %1 才算超时</translation>
        </message>
        <message>
            <source>Shed load beyond a queue of %1</source>
            <translation>队列超过 %1 时丢弃负载</translation>
        </message>
        <message>
            <source>Make lost results again by their lineage</source>
            <translation>按血缘重做丢失的结果</translation>
        </message>
        <message>
            <source>Suspect a node after %1 of silence</source>
            <translation>节点沉默 %1 后即怀疑其故障</translation>
        </message>
        <message>
            <source>Keep a hot standby for the scheduler</source>
            <translation>为调度器准备热备</translation>
        </message>
        <message>
            <source>Place copies by rack</source>
            <translation>按机架放置副本</translation>
        </message>
        <message>
            <source>Place copies in copysets</source>
            <translation>按副本集放置副本</translation>
        </message>
        <message>
            <source>Save at Daly's interval</source>
            <translation>按 Daly 间隔保存检查点</translation>
        </message>
        <message>
            <source>Save every %1, if that takes %2</source>
            <translation>每隔 %1 保存一次（假设每次耗时 %2）</translation>
        </message>
        <message>
            <source>Verify checksums, if that takes 2 % longer</source>
            <translation>验证校验和（假设多耗时 2%）</translation>
        </message>
        <message>
            <source>Run three copies of every task, and let two agree</source>
            <translation>每个任务运行三份，两份一致才算数</translation>
        </message>
        <message>
            <source>Begin a backup copy after %1 times the expected time</source>
            <translation>超过预期时间的 %1 倍后启动备份任务</translation>
        </message>
        <message>
            <source>Run two copies of every task</source>
            <translation>每个任务运行两份</translation>
        </message>
        <message>
            <source>Keep two copies of every result in a file system</source>
            <translation>在文件系统中为每个结果保留两份副本</translation>
        </message>
        <message>
            <source>Store every result</source>
            <translation>存储每个结果</translation>
        </message>
        <message>
            <source>Keep %1 copies of every block</source>
            <translation>为每个数据块保留 %1 份副本</translation>
        </message>
        <message>
            <source>Expected time with checkpoints</source>
            <translation>有检查点时的期望用时</translation>
        </message>
        <message>
            <source>exponential failures, also while saving and restarting</source>
            <translation>故障间隔服从指数分布，保存和重启期间也可能故障</translation>
        </message>
        <message>
            <source>d and R: stated cost and restart, and moving the state alone on link and disk</source>
            <translation>d 和 R：给定的保存和重启用时，加上独占链路和磁盘时传输状态的时间</translation>
        </message>
        <message>
            <source>D = time until a restart can begin</source>
            <translation>D = 可以开始重启之前的时间</translation>
        </message>
        <message>
            <source>the job is not expected to end</source>
            <translation>预计作业无法结束</translation>
        </message>
        <message>
            <source>of the nodes whose crash loses the work</source>
            <translation>只计崩溃时会丢失这份工作的节点</translation>
        </message>
        <message>
            <source>at the interval in use</source>
            <translation>按当前使用的间隔</translation>
        </message>
        <message>
            <source>failures come so much faster than save points that no work gets done</source>
            <translation>故障比检查点频繁得多，工作无法推进</translation>
        </message>
        <message>
            <source>the times between failures are %1</source>
            <translation>故障间隔服从 %1</translation>
        </message>
        <message>
            <source>the tasks are taken for one job as long as the lower bound</source>
            <translation>把所有任务看作一个长度等于下界的作业</translation>
        </message>
        <message>
            <source>all tasks are taken to be delayed as the longest is on average, but the unluckiest ends later</source>
            <translation>假定所有任务的延误都等于最长任务的平均延误，但运气最差的任务结束得更晚</translation>
        </message>
        <message>
            <source>failures are not exponential, so this is the mean of a long run</source>
            <translation>故障间隔不服从指数分布，所以这是长期运行的平均值</translation>
        </message>
        <message>
            <source>only independent random crashes are counted</source>
            <translation>只计入相互独立的随机崩溃</translation>
        </message>
        <message>
            <source>tasks pause to save their state</source>
            <translation>任务会暂停以保存状态</translation>
        </message>
        <message>
            <source>members that send signs of life, and suspect who is silent for longer than its past makes likely</source>
            <translation>成员发送心跳，谁沉默得比以往的规律所允许的更久，就怀疑谁</translation>
        </message>
        <message>
            <source>a member is suspected when its silence has a chance of 10 to the minus this</source>
            <translation>沉默这么久的概率低于 10 的负这么多次方时，就怀疑该成员</translation>
        </message>
        <message>
            <source>silence that is forgiven on top of the mean time between signs of life, s</source>
            <translation>在平均心跳间隔之外还能容忍的沉默，s</translation>
        </message>
        <message>
            <source>least standard deviation of that time, s</source>
            <translation>心跳间隔标准差的下限，s</translation>
        </message>
        <message>
            <source>so many of the latest times count</source>
            <translation>计入最近的多少个间隔</translation>
        </message>
        <message>
            <source>At %1 its try timed out; it had been ready since %3.</source>
            <translation>%1 时这次尝试超时；它从 %3 起就已就绪。</translation>
        </message>
        <message>
            <source>At %1 it was shed: the queue was full.</source>
            <translation>%1 时因队列已满而被拒绝。</translation>
        </message>
        <message>
            <source>At %1 it was shed: it had waited too long.</source>
            <translation>%1 时因等待过久而被拒绝。</translation>
        </message>
        <message>
            <source>At %1 the circuit breaker was open: it had to wait.</source>
            <translation>%1 时熔断器处于断开状态：它只能等待。</translation>
        </message>
        <message>
            <source>At %1 the circuit breaker was open: its try failed at once.</source>
            <translation>%1 时熔断器处于断开状态：这次尝试立即失败。</translation>
        </message>
        <message>
            <source>At %1 the checksum showed that its result on %2 was wrong.</source>
            <translation>%1 时校验和表明它在 %2 上的结果有误。</translation>
        </message>
        <message>
            <source>At %1 the attempt on %2 failed with a permanent error.</source>
            <translation>%1 时 %2 上的尝试因永久性错误而失败。</translation>
        </message>
        <message>
            <source>At %1 it went back to the queue for another of its copies.</source>
            <translation>%1 时它回到队列，去运行下一个副本。</translation>
        </message>
        <message>
            <source>At %1 all its copies had ended, and too few of them agreed.</source>
            <translation>%1 时所有副本都已结束，但结果一致的太少。</translation>
        </message>
        <message>
            <source>At %1 it was taken off %2, which was held for dead although it lived.</source>
            <translation>%1 时它被撤离 %2：该节点仍在运行，却被误判为宕机。</translation>
        </message>
        <message>
            <source>At %1 its workload went back to a save point or to its start: it runs again.</source>
            <translation>%1 时它的工作负载回滚到检查点或起点：它要重新运行。</translation>
        </message>
        <message>
            <source>At %1 it was dropped: all its attempts were used up.</source>
            <translation>%1 时被丢弃：尝试次数已用完。</translation>
        </message>
        <message>
            <source>At %1 it was dropped: the retry budget had nothing left.</source>
            <translation>%1 时被丢弃：重试预算已用完。</translation>
        </message>
        <message>
            <source>At %1 it was given up: it could not meet its deadline.</source>
            <translation>%1 时被放弃：它赶不上截止时间。</translation>
        </message>
        <message>
            <source>At %1 it was dropped with the others of its group.</source>
            <translation>%1 时与同组的其他任务一起被丢弃。</translation>
        </message>
        <message>
            <source>At %1 it was dropped with %4, whose result it needs.</source>
            <translation>%1 时随 %4 一起被丢弃，因为它需要后者的结果。</translation>
        </message>
        <message>
            <source>At %1 it was dropped with a task that it waited for.</source>
            <translation>%1 时随它所等待的任务一起被丢弃。</translation>
        </message>
        <message>
            <source>At %1 it was dropped, and not tried again.</source>
            <translation>%1 时被丢弃，不再重试。</translation>
        </message>
        <message>
            <source>It backed off from %2 until %1, and was tried again.</source>
            <translation>它从 %2 退避到 %1，然后重试。</translation>
        </message>
        <message>
            <source>From %1 a try that had timed out computed on %2, for nobody.</source>
            <translation>从 %1 起，一次已超时的尝试在 %2 上计算，结果已无人等待。</translation>
        </message>
        <message>
            <source>At %1 the attempt on %2 had a result; results that agree with it: %3 of the %4 needed.</source>
            <translation>%1 时 %2 上的尝试得出结果；与之一致的结果有 %3 个，需要 %4 个。</translation>
        </message>
        <message>
            <source>At %1 the result of the attempt on %2 was silently corrupted.</source>
            <translation>%1 时 %2 上那次尝试的结果发生了静默损坏。</translation>
        </message>
        <message>
            <source>Its result of %1 is wrong: an input was corrupted on its way.</source>
            <translation>它在 %1 时得出的结果有误：一个输入在传输途中损坏了。</translation>
        </message>
        <message>
            <source>Its result of %1 is wrong: it was computed from the wrong result of %2.</source>
            <translation>它在 %1 时得出的结果有误：它是由 %2 的错误结果算出来的。</translation>
        </message>
        <message>
            <source>At %3 %2 went down and took its attempt with it; the scheduler noticed at %1.</source>
            <translation>%3 时 %2 宕机，它的尝试随之丢失；调度器到 %1 才发现。</translation>
        </message>
        <message>
            <source>%1 is neither a name in this scenario nor a number with a unit.</source>
            <translation>%1 既不是这个场景里的名字，也不是带单位的数。</translation>
        </message>
        <message>
            <source>%1 is out of range.</source>
            <translation>%1 超出了范围。</translation>
        </message>
        <message>
            <source>It is not clear what %1 means here.</source>
            <translation>不清楚这里的 %1 指什么。</translation>
        </message>
        <message>
            <source>A disk can fail or corrupt its data, but not pause or slow down.</source>
            <translation>磁盘可以故障或损坏数据，但不会暂停或变慢。</translation>
        </message>
        <message>
            <source>It must end after it begins.</source>
            <translation>结束时刻必须晚于起始时刻。</translation>
        </message>
        <message>
            <source>Months differ in length. Write days, such as “30 days”.</source>
            <translation>各月长短不一，请写天数，例如“30 天”。</translation>
        </message>
        <message>
            <source>Name two groups or more, such as n0, n1 | n2, n3.</source>
            <translation>请至少写出两组节点，例如 n0, n1 | n2, n3。</translation>
        </message>
        <message>
            <source>Only transfers time out: “a transfer times out after 30 s”.</source>
            <translation>只有传输会超时，例如“传输 30 秒后超时”。</translation>
        </message>
        <message>
            <source>Say both the beginning and the end by the clock, or neither.</source>
            <translation>起止时刻要么都写钟点，要么都不写钟点。</translation>
        </message>
        <message>
            <source>Say first which nodes share their fate: “n0 and n1 share a power feed”.</source>
            <translation>请先说明哪些节点属于同一故障域，例如“n0 和 n1 共用电源”。</translation>
        </message>
        <message>
            <source>Say for how long, such as “for 20 s”.</source>
            <translation>请说明持续多久，例如“持续 20 秒”。</translation>
        </message>
        <message>
            <source>Say how many or how late: “5% of messages are lost”, “messages are 20 ms late”.</source>
            <translation>请说明比例或延迟，例如“5% 的消息丢失”“消息延迟 20 毫秒”。</translation>
        </message>
        <message>
            <source>Say how many, such as “5 %”.</source>
            <translation>请说明比例，例如“5%”。</translation>
        </message>
        <message>
            <source>Say how much, such as “4 times slower”.</source>
            <translation>请说明慢多少，例如“速度降为 1/4”。</translation>
        </message>
        <message>
            <source>Say how often, such as “every 30 days”.</source>
            <translation>请说明多久一次，例如“每 30 天”。</translation>
        </message>
        <message>
            <source>Say how often, such as “retry 3 times”.</source>
            <translation>请说明次数，例如“重试 3 次”。</translation>
        </message>
        <message>
            <source>Say when, such as “at 10 s” or “every 3 days”.</source>
            <translation>请说明时间，例如“在 10 秒时”或“每 3 天”。</translation>
        </message>
        <message>
            <source>Say which link, by its name.</source>
            <translation>请写出链路的名字。</translation>
        </message>
        <message>
            <source>Say which node, by its name.</source>
            <translation>请写出节点的名字。</translation>
        </message>
        <message>
            <source>Say which task, by its name or kind.</source>
            <translation>请写出任务的名字或类别。</translation>
        </message>
        <message>
            <source>There are only %1 of them.</source>
            <translation>一共只有 %1 个。</translation>
        </message>
        <message>
            <source>This cluster has no racks.</source>
            <translation>这个集群没有机架。</translation>
        </message>
        <message>
            <source>“A random node” may be one of the whole cluster. Say how often each node fails.</source>
            <translation>“随机一个节点”可能指整个集群中的一个。请说明每个节点多久故障一次。</translation>
        </message>
        <message>
            <source>This cluster has no regions.</source>
            <translation>这个集群没有区域。</translation>
        </message>
        <message>
            <source>This scenario has no programs that send messages.</source>
            <translation>这个场景里没有发送消息的程序。</translation>
        </message>
        <message>
            <source>The sentence is too long.</source>
            <translation>句子太长了。</translation>
        </message>
        <message>
            <source>Say what happens: something fails, pauses, slows down, restarts or is cut off, or results are corrupt.</source>
            <translation>请说明发生了什么：故障、暂停、变慢、重启、隔离，或者结果损坏。</translation>
        </message>
        <message>
            <source>Say how many, such as “2 nodes” or “all nodes”.</source>
            <translation>请说明数量，例如“2 个节点”或“所有节点”。</translation>
        </message>
        <message>
            <source>Say either how many or which.</source>
            <translation>请只写数量，或者只写名字。</translation>
        </message>
        <message>
            <source>Dask distributed: queued roots, work stealing, and workers that spill, pause and restart</source>
            <translation>Dask distributed：根任务排队、工作窃取，工作进程会溢写、暂停和重启</translation>
        </message>
        <message>
            <source>sets what is not given: 2022.12 steals every 100 ms; 2022.8 also has no queuing and keeps replicas</source>
            <translation>决定未给出的参数：2022.12 每 100 ms 窃取一次；2022.8 此外还不排队，也不丢弃副本</translation>
        </message>
        <message>
            <source>worker-saturation: tasks a thread before roots are queued (1.1), or inf: no queuing</source>
            <translation>worker-saturation：每线程任务数达到多少后根任务开始排队（1.1）；inf：不排队</translation>
        </message>
        <message>
            <source>work-stealing: idle workers take tasks that others have not begun</source>
            <translation>work-stealing：空闲的工作进程拿走别人尚未开始的任务</translation>
        </message>
        <message>
            <source>work-stealing-interval: between two rounds (1 s)</source>
            <translation>work-stealing-interval：两轮窃取的间隔（1 s）</translation>
        </message>
        <message>
            <source>stealing stops after so many rounds, from the first that asks for a task; 0: never</source>
            <translation>从第一次发出请求算起，窃取这么多轮后停止；0：不停止</translation>
        </message>
        <message>
            <source>allow_other_workers: a task goes to the nodes that it names, but may be stolen</source>
            <translation>allow_other_workers：任务去它指定的节点，但可以被窃取</translation>
        </message>
        <message>
            <source>the client keeps futures of the final results, which stay on the workers</source>
            <translation>客户端持有最终结果的 future，结果留在工作进程上</translation>
        </message>
        <message>
            <source>bandwidth: what the scheduler believes at first</source>
            <translation>bandwidth：调度器最初估计的带宽</translation>
        </message>
        <message>
            <source>unknown-task-duration: believed of a kind of task that has not run</source>
            <translation>unknown-task-duration：对尚未运行过的一类任务估计的时长</translation>
        </message>
        <message>
            <source>default-task-durations: believed at first, as load:2s;sum:10ms, or one time for all kinds</source>
            <translation>default-task-durations：最初估计的时长，如 load:2s;sum:10ms，或对所有类别给一个时长</translation>
        </message>
        <message>
            <source>allowed-failures: deaths of its workers that a task survives</source>
            <translation>allowed-failures：一个任务可以经历多少次工作进程死亡</translation>
        </message>
        <message>
            <source>retries: how often a task that raises an error runs again</source>
            <translation>retries：出错的任务重新运行的次数</translation>
        </message>
        <message>
            <source>worker-ttl: a worker that stands still for so long is removed</source>
            <translation>worker-ttl：工作进程停顿这么久后被移除</translation>
        </message>
        <message>
            <source>until a crash is noticed: 0 for a process, comm.timeouts.tcp (30 s) for a machine</source>
            <translation>崩溃多久后被发现：进程为 0，整机为 comm.timeouts.tcp（30 s）</translation>
        </message>
        <message>
            <source>the scheduler&apos;s own time for a task, one after another</source>
            <translation>调度器处理每个任务的耗时，逐个处理</translation>
        </message>
        <message>
            <source>from the scheduler to a worker</source>
            <translation>从调度器到工作进程的时间</translation>
        </message>
        <message>
            <source>from a worker to the scheduler</source>
            <translation>从工作进程到调度器的时间</translation>
        </message>
        <message>
            <source>memory_limit of a worker; 0: the memory of its node</source>
            <translation>工作进程的 memory_limit；0：所在节点的内存</translation>
        </message>
        <message>
            <source>memory.target: share of the limit above which results are spilled; 0: off</source>
            <translation>memory.target：结果超过上限的这一比例就溢写；0：关闭</translation>
        </message>
        <message>
            <source>memory.spill: the same for the memory of the process; 0: off</source>
            <translation>memory.spill：同上，但按进程内存计；0：关闭</translation>
        </message>
        <message>
            <source>memory.pause: above this share a worker starts and fetches nothing; 0: off</source>
            <translation>memory.pause：超过这一比例，工作进程不再启动任务或拉取数据；0：关闭</translation>
        </message>
        <message>
            <source>memory.terminate: above this share the nanny restarts the worker; 0: off</source>
            <translation>memory.terminate：超过这一比例，守护进程重启工作进程；0：关闭</translation>
        </message>
        <message>
            <source>memory.transfer: share of the limit that may be on its way in (0.1); 0: off</source>
            <translation>memory.transfer：在途传入数据可占上限的比例（0.1）；0：关闭</translation>
        </message>
        <message>
            <source>memory.max-spill: most bytes on a worker&apos;s disk; unset: no limit</source>
            <translation>memory.max-spill：工作进程磁盘上最多的字节数；不设：不限</translation>
        </message>
        <message>
            <source>memory of a worker&apos;s process without tasks and results</source>
            <translation>没有任务和结果时工作进程占用的内存</translation>
        </message>
        <message>
            <source>unmanaged memory that each task leaves behind until its worker restarts</source>
            <translation>每个任务遗留的非托管内存，直到工作进程重启</translation>
        </message>
        <message>
            <source>memory.monitor-interval: between looks at the memory of the process</source>
            <translation>memory.monitor-interval：检查进程内存的间隔</translation>
        </message>
        <message>
            <source>active-memory-manager.interval: between drops of spare replicas (2 s); 0: off</source>
            <translation>active-memory-manager.interval：丢弃多余副本的间隔（2 s）；0：关闭</translation>
        </message>
        <message>
            <source>until a worker that the nanny has ended is back</source>
            <translation>被守护进程终止的工作进程多久后回来</translation>
        </message>
        <message>
            <source>transfer.message-bytes-limit: results fetched from one worker together</source>
            <translation>transfer.message-bytes-limit：从一个工作进程一并拉取的结果大小</translation>
        </message>
        <message>
            <source>connections.outgoing: workers that one fetches from at once</source>
            <translation>connections.outgoing：同时从多少个工作进程拉取</translation>
        </message>
        <message>
            <source>connections.incoming: workers that one serves at once</source>
            <translation>connections.incoming：同时为多少个工作进程服务</translation>
        </message>
        <message>
            <source>a worker&apos;s own time before a task</source>
            <translation>工作进程在任务开始前的耗时</translation>
        </message>
        <message>
            <source>before the bytes of a fetch begin to move</source>
            <translation>一次拉取开始传输数据前的时间</translation>
        </message>
        <message>
            <source>An array&apos;s chunks are loaded, averaged by column and compared with the mean: roots can run far ahead</source>
            <translation>载入数组的分块，按列求均值，再与均值比较：根任务可能远远跑在前面</translation>
        </message>
        <message>
            <source>chunks that share a mean</source>
            <translation>共用一个均值的分块数</translation>
        </message>
        <message>
            <source>groups of chunks with a mean of their own</source>
            <translation>各有自己均值的分块组数</translation>
        </message>
        <message>
            <source>bytes of a chunk</source>
            <translation>每个分块的字节数</translation>
        </message>
        <message>
            <source>bytes of a sum or a mean</source>
            <translation>每个和或均值的字节数</translation>
        </message>
        <message>
            <source>work of loading a chunk, flop</source>
            <translation>载入一个分块的计算量，flop</translation>
        </message>
        <message>
            <source>work of a chunk&apos;s anomaly; a sum or a mean takes a quarter, flop</source>
            <translation>求一个分块距平的计算量；求和或求均值为其四分之一，flop</translation>
        </message>
        <message>
            <source>memory that an anomaly takes while it runs, in chunks</source>
            <translation>求距平时占用的内存，以分块计</translation>
        </message>
        <message>
            <source>Tasks that wait at certain nodes, with inputs of different sizes there: something to steal</source>
            <translation>在指定节点等待的任务，各有大小不同的本地输入：供窃取之用</translation>
        </message>
        <message>
            <source>for each task the size of its input, 0 for none; a slash between the nodes n0, n1, ...</source>
            <translation>每个任务的输入大小，0 表示没有；节点 n0、n1…之间用斜杠分隔</translation>
        </message>
        <message>
            <source>bytes of an input of size 1</source>
            <translation>大小为 1 的输入的字节数</translation>
        </message>
        <message>
            <source>A dataflow that sorts a file: all bytes are read, shuffled and written</source>
            <translation>对文件排序的数据流：所有字节都要读取、混洗并写出</translation>
        </message>
        <message>
            <source>A dataflow that scans a file for a rare pattern: next to nothing is shuffled</source>
            <translation>在文件中查找罕见模式的数据流：几乎没有混洗</translation>
        </message>
        <message>
            <source>A dataflow that counts the words of a file, with a combiner in every map</source>
            <translation>统计文件词频的数据流，每个 map 任务都带合并器</translation>
        </message>
        <message>
            <source>A dataflow that joins two tables, by a shuffle or a broadcast</source>
            <translation>通过混洗或广播连接两张表的数据流</translation>
        </message>
        <message>
            <source>A dataflow that passes over cached points again and again, as k-means and logistic regression do</source>
            <translation>反复遍历已缓存数据点的数据流，如 k-means 和逻辑回归</translation>
        </message>
        <message>
            <source>A dataflow that is a shuffle alone: nothing is read or stored</source>
            <translation>只有混洗的数据流：不读取也不存储</translation>
        </message>
        <message>
            <source>size of the input</source>
            <translation>输入的大小</translation>
        </message>
        <message>
            <source>map tasks, in place of the split; unset: one a split</source>
            <translation>map 任务数，代替分片大小；不设则每个分片一个</translation>
        </message>
        <message>
            <source>what each reduce gets, such as 7:1:1:1, in place of skew and hot</source>
            <translation>各 reduce 任务所得的比例，如 7:1:1:1，代替 skew 和 hot</translation>
        </message>
        <message>
            <source>reduce tasks; unset: one for every 250 MB of the shuffle</source>
            <translation>reduce 任务数；不设则每 250 MB 混洗数据一个</translation>
        </message>
        <message>
            <source>copies of the output; unset: as the system has it</source>
            <translation>输出的副本数；不设则由系统决定</translation>
        </message>
        <message>
            <source>work of a map for each byte it reads, flop</source>
            <translation>map 任务每读取一个字节的计算量，flop</translation>
        </message>
        <message>
            <source>work of a reduce for each byte it fetches, flop</source>
            <translation>reduce 任务每拉取一个字节的计算量，flop</translation>
        </message>
        <message>
            <source>share of its output that is left when a map has combined it; 1 = no combiner</source>
            <translation>map 任务合并之后剩余输出的比例；1 表示没有合并器</translation>
        </message>
        <message>
            <source>work of combining for each byte, flop</source>
            <translation>合并每个字节的计算量，flop</translation>
        </message>
        <message>
            <source>size of the large table</source>
            <translation>大表的大小</translation>
        </message>
        <message>
            <source>size of the small table</source>
            <translation>小表的大小</translation>
        </message>
        <message>
            <source>shuffle both tables, or send the small one to every node</source>
            <translation>混洗两张表，或把小表发给每个节点</translation>
        </message>
        <message>
            <source>bytes of the result for each byte of both tables</source>
            <translation>两张表每个字节对应的结果字节数</translation>
        </message>
        <message>
            <source>passes over the points, each a job</source>
            <translation>遍历数据点的次数，每次是一个作业</translation>
        </message>
        <message>
            <source>where the parsed points are kept</source>
            <translation>解析后的数据点保存在哪里</translation>
        </message>
        <message>
            <source>work of parsing for each byte, flop</source>
            <translation>解析每个字节的计算量，flop</translation>
        </message>
        <message>
            <source>work of one pass for each byte, flop</source>
            <translation>一次遍历中每个字节的计算量，flop</translation>
        </message>
        <message>
            <source>size of the centres or weights that every pass sends and gets</source>
            <translation>每次遍历收发的中心点或权重的大小</translation>
        </message>
        <message>
            <source>map tasks; map k would rather run on node nk</source>
            <translation>map 任务数；第 k 个优先在节点 nk 上运行</translation>
        </message>
        <message>
            <source>reduce tasks, placed alike; unset: as many as maps or weights</source>
            <translation>reduce 任务数，放置方式相同；不设则与 map 任务或权重的个数相同</translation>
        </message>
        <message>
            <source>bytes that a map makes</source>
            <translation>一个 map 任务产生的字节数</translation>
        </message>
        <message>
            <source>shuffles, one after the other</source>
            <translation>依次进行的混洗次数</translation>
        </message>
        <message>
            <source>mean work of a task, flop</source>
            <translation>任务的平均计算量，flop</translation>
        </message>
        <message>
            <source>Take a node for dead after 10 s of silence</source>
            <translation>静默 10 s 即认定节点失效</translation>
        </message>
        <message>
            <source>Begin backups of slow tasks</source>
            <translation>为慢任务启动备份</translation>
        </message>
        <message>
            <source>Allow a task 12 attempts</source>
            <translation>允许每个任务尝试 12 次</translation>
        </message>
        <message>
            <source>Keep shuffle files in a shuffle service</source>
            <translation>把 混洗文件交给混洗服务保存</translation>
        </message>
        <message>
            <source>Save after every fifth superstep</source>
            <translation>每五个超步保存一次</translation>
        </message>
        <message>
            <source>Save after every fifth superstep, and recover only what is lost</source>
            <translation>每五个超步保存一次，且只恢复丢失的部分</translation>
        </message>
        <message>
            <source>maps that a node runs at once; 0 = one a core (mapred.tasktracker.map.tasks.maximum); unset: by version</source>
            <translation>一个节点同时运行的 map 数；0 = 每个核心一个（mapred.tasktracker.map.tasks.maximum）；不填：由版本决定</translation>
        </message>
        <message>
            <source>reduces that a node runs at once; 0 = one a core (mapred.tasktracker.reduce.tasks.maximum); unset: by version</source>
            <translation>一个节点同时运行的 reduce 数；0 = 每个核心一个（mapred.tasktracker.reduce.tasks.maximum）；不填：由版本决定</translation>
        </message>
        <message>
            <source>nodes that a reduce fetches from at once; 0 = all (mapreduce.reduce.shuffle.parallelcopies); unset: by version</source>
            <translation>一个 reduce 同时从多少个节点拉取；0 = 不限（mapreduce.reduce.shuffle.parallelcopies）；不填：由版本决定</translation>
        </message>
        <message>
            <source>sorted runs that are merged at once (mapreduce.task.io.sort.factor)</source>
            <translation>一次归并的有序段数（mapreduce.task.io.sort.factor）</translation>
        </message>
        <message>
            <source>copies of a file for which the job names no number (dfs.replication)</source>
            <translation>作业未指定时文件的副本数（dfs.replication）</translation>
        </message>
        <message>
            <source>failed attempts of one task that end its job (mapreduce.map.maxattempts)</source>
            <translation>一个任务失败多少次后作业终止（mapreduce.map.maxattempts）</translation>
        </message>
        <message>
            <source>failed fetches after which map outputs count as lost; 0 = never (mapreduce.reduce.shuffle.max-fetch-failures-notifications); unset: by version</source>
            <translation>拉取失败多少次后认定 map 输出丢失；0 = 从不（mapreduce.reduce.shuffle.max-fetch-failures-notifications）；不填：由版本决定</translation>
        </message>
        <message>
            <source>failed attempts after which a job shuns a node; 0 = never (mapreduce.job.maxtaskfailures.per.tracker); unset: by version</source>
            <translation>在一个节点上失败多少次后作业不再使用它；0 = 从不（mapreduce.job.maxtaskfailures.per.tracker）；不填：由版本决定</translation>
        </message>
        <message>
            <source>lives of the master (mapreduce.am.max-attempts); unset: by version</source>
            <translation>主控进程最多启动几次（mapreduce.am.max-attempts）；不填：由版本决定</translation>
        </message>
        <message>
            <source>from the submission of a job until its first task may begin, s; unset: by version</source>
            <translation>从作业提交到第一个任务可以开始的时间，s；不填：由版本决定</translation>
        </message>
        <message>
            <source>time after that over which the nodes join a job, s; unset: by version</source>
            <translation>此后各节点陆续加入作业所用的时间，s；不填：由版本决定</translation>
        </message>
        <message>
            <source>time to launch an attempt, s; unset: by version</source>
            <translation>启动一次尝试的时间，s；不填：由版本决定</translation>
        </message>
        <message>
            <source>time between two requests of a node for tasks, s; 0 = free slots are filled at once (yarn.resourcemanager.nodemanagers.heartbeat-interval-ms); unset: by version</source>
            <translation>节点两次领取任务的间隔，s；0 = 空闲槽位立即填上（yarn.resourcemanager.nodemanagers.heartbeat-interval-ms）；不填：由版本决定</translation>
        </message>
        <message>
            <source>share of the maps that must be done before a reduce begins (mapreduce.job.reduce.slowstart.completedmaps); unset: by version</source>
            <translation>完成多大比例的 map 后 reduce 才能开始（mapreduce.job.reduce.slowstart.completedmaps）；不填：由版本决定</translation>
        </message>
        <message>
            <source>share of the cores that reduces may take from waiting maps (yarn.app.mapreduce.am.job.reduce.rampup.limit)</source>
            <translation>仍有 map 等待时，reduce 最多占用的核心比例（yarn.app.mapreduce.am.job.reduce.rampup.limit）</translation>
        </message>
        <message>
            <source>most that one reduce fetches from other nodes, B/s; 0 = no limit</source>
            <translation>一个 reduce 从其他节点拉取的速率上限，B/s；0 = 不限</translation>
        </message>
        <message>
            <source>share of the map output that is left when it is compressed (mapreduce.map.output.compress)</source>
            <translation>map 输出压缩后剩余的比例（mapreduce.map.output.compress）</translation>
        </message>
        <message>
            <source>memory in which a map sorts its output, B; 0 = all fits (mapreduce.task.io.sort.mb); unset: by version</source>
            <translation>map 对输出排序所用的内存，B；0 = 全部放得下（mapreduce.task.io.sort.mb）；不填：由版本决定</translation>
        </message>
        <message>
            <source>share of sortBuffer at which it is spilled (mapreduce.map.sort.spill.percent)</source>
            <translation>sortBuffer 用到多大比例时溢写（mapreduce.map.sort.spill.percent）</translation>
        </message>
        <message>
            <source>memory of a reduce, B; 0 = all fits (-Xmx of mapreduce.reduce.java.opts); unset: by version</source>
            <translation>一个 reduce 的内存，B；0 = 全部放得下（mapreduce.reduce.java.opts 的 -Xmx）；不填：由版本决定</translation>
        </message>
        <message>
            <source>share of the heap that holds fetched map outputs (mapreduce.reduce.shuffle.input.buffer.percent)</source>
            <translation>堆内存中用于存放已拉取的 map 输出的比例（mapreduce.reduce.shuffle.input.buffer.percent）</translation>
        </message>
        <message>
            <source>share of the heap in which they may stay while the reduce computes (mapreduce.reduce.input.buffer.percent)</source>
            <translation>reduce 计算期间，它们可以继续占用的堆内存比例（mapreduce.reduce.input.buffer.percent）</translation>
        </message>
        <message>
            <source>work of a reduce's merge for each byte and each doubling of the maps, flop; 0 = it is part of the job's work</source>
            <translation>reduce 归并的计算量：每字节、map 数每翻一倍计一次，flop；0 = 已计入作业的计算量</translation>
        </message>
        <message>
            <source>split of the files between two jobs, B (dfs.blocksize); unset: by version</source>
            <translation>两个作业之间的文件的分片大小，B（dfs.blocksize）；不填：由版本决定</translation>
        </message>
        <message>
            <source>most that the file system writes, all replicas together, B/s; 0 = what disks and links allow</source>
            <translation>文件系统的写入速率上限，含所有副本，B/s；0 = 只受磁盘和链路限制</translation>
        </message>
        <message>
            <source>speculation=remaining: share of the maps or reduces that may remain when backups begin</source>
            <translation>speculation=remaining：map 或 reduce 只剩多大比例时开始备份</translation>
        </message>
        <message>
            <source>silence after which a node counts as dead, s (yarn.nm.liveness-monitor.expiry-interval-ms); unset: by version</source>
            <translation>节点多久没有音讯就算作死亡，s（yarn.nm.liveness-monitor.expiry-interval-ms）；不填：由版本决定</translation>
        </message>
        <message>
            <source>sets what is not given: Hadoop 3, 2 or 1.0, Google's of 2004, or the textbook's without any overhead</source>
            <translation>决定未给出的参数：Hadoop 3、2 或 1.0，Google 2004 年的版本，或没有任何开销的教科书模型</translation>
        </message>
        <message>
            <source>backup tasks: for all that remain near the end (Google), for those 20 % behind (Hadoop 1), or by estimated gain (Hadoop 2 and 3); true: the version's rule</source>
            <translation>备份任务：临近结束时备份所有剩余任务（Google），备份落后 20% 的任务（Hadoop 1），或按预计收益（Hadoop 2 和 3）；true：该版本的规则</translation>
        </message>
        <message>
            <source>which tasks get backups (mapreduce.map.speculative, mapreduce.reduce.speculative)</source>
            <translation>哪些任务可以有备份（mapreduce.map.speculative、mapreduce.reduce.speculative）</translation>
        </message>
        <message>
            <source>time that a job waits for a node with a split, and again for a rack with one, s (yarn.scheduler.capacity.node-locality-delay); unset: by version</source>
            <translation>作业为等到存有分片的节点等多久，为等到存有分片的机架再等同样久，s（yarn.scheduler.capacity.node-locality-delay）；不填：由版本决定</translation>
        </message>
        <message>
            <source>a node also asks when a task has ended (mapreduce.tasktracker.outofband.heartbeat)</source>
            <translation>任务结束时节点也立即来领任务（mapreduce.tasktracker.outofband.heartbeat）</translation>
        </message>
        <message>
            <source>a record on which a task has failed twice is skipped</source>
            <translation>跳过使任务失败两次的记录</translation>
        </message>
        <message>
            <source>the node on which the master runs; empty = one outside the cluster, which never fails</source>
            <translation>主控进程所在的节点；空 = 在集群之外，永不故障</translation>
        </message>
        <message>
            <source>Google's MapReduce and Hadoop: maps near their splits, a shuffle, reduces, backup tasks</source>
            <translation>Google 的 MapReduce 与 Hadoop：靠近分片的 map、混洗、reduce、备份任务</translation>
        </message>
        <message>
            <source>bandwidth of a node's disk, reading and writing each, B/s; 0 = no disk</source>
            <translation>节点磁盘的带宽，读写各自计算，B/s；0 = 没有磁盘</translation>
        </message>
        <message>
            <source>n accesses at once get disk / (1 + diskPenalty (n - 1)) together</source>
            <translation>n 个并发访问总共得到 disk / (1 + diskPenalty (n - 1))</translation>
        </message>
        <message>
            <source>power-law, road, ring, random, tree, grid, or a file of edges</source>
            <translation>power-law、road、ring、random、tree、grid，或一个边表文件</translation>
        </message>
        <message>
            <source>mean number of neighbours in a power-law or random graph; of out-edges if directed</source>
            <translation>幂律图或随机图中的平均邻居数；有向时为平均出边数</translation>
        </message>
        <message>
            <source>of the power law of degrees; the lower, the larger the hubs</source>
            <translation>度的幂律指数；越小，枢纽顶点越大</translation>
        </message>
        <message>
            <source>of a vertex in a tree</source>
            <translation>树中每个顶点的子顶点数</translation>
        </message>
        <message>
            <source>auto: as the file says, else files and trees are directed</source>
            <translation>auto：以文件的说明为准；未说明时，文件和树是有向的</translation>
        </message>
        <message>
            <source>of the file; auto: by its content and name</source>
            <translation>文件的格式；auto：按内容和文件名判断</translation>
        </message>
        <message>
            <source>count the supersteps by a closed form and compute no values, as for very large graphs</source>
            <translation>像对待超大图那样，用解析式为各超步计数，不计算顶点的值</translation>
        </message>
        <message>
            <source>of the graph; unset: as pregel has it, and at least 8 under other systems</source>
            <translation>图的分区数；未设置：pregel 按其自身设置，其他系统至少 8 个</translation>
        </message>
        <message>
            <source>work of an active vertex in a superstep, flop</source>
            <translation>一个活跃顶点在一个超步中的计算量，flop</translation>
        </message>
        <message>
            <source>work of reading a message, flop</source>
            <translation>读取一条消息的计算量，flop</translation>
        </message>
        <message>
            <source>work of making a message, before combining, flop</source>
            <translation>合并之前生成一条消息的计算量，flop</translation>
        </message>
        <message>
            <source>size of a message</source>
            <translation>一条消息的大小</translation>
        </message>
        <message>
            <source>size of a vertex in the input and in save points</source>
            <translation>一个顶点在输入和检查点中的大小</translation>
        </message>
        <message>
            <source>size of an edge in the input and in save points</source>
            <translation>一条边在输入和检查点中的大小</translation>
        </message>
        <message>
            <source>id of the vertex to start from; unset: as the data set says, else the lowest</source>
            <translation>起始顶点的编号；未设置：以数据集为准，否则取最小的</translation>
        </message>
        <message>
            <source>Breadth-first search: hops from one vertex of a graph</source>
            <translation>广度优先搜索：从图中一个顶点出发的跳数</translation>
        </message>
        <message>
            <source>Shortest paths from one vertex of a graph</source>
            <translation>从图中一个顶点出发的最短路径</translation>
        </message>
        <message>
            <source>weights of a drawn graph are from 1 to this; a road has lengths</source>
            <translation>生成的图的权重取 1 到此值；road 使用长度</translation>
        </message>
        <message>
            <source>PageRank of the vertices of a graph</source>
            <translation>图中各顶点的 PageRank</translation>
        </message>
        <message>
            <source>unset: as the data set says, else 30; with a tolerance, 1000</source>
            <translation>未设置：以数据集为准，否则为 30；给出 tolerance 时为 1000</translation>
        </message>
        <message>
            <source>unset: as the data set says, else 0.85</source>
            <translation>未设置：以数据集为准，否则为 0.85</translation>
        </message>
        <message>
            <source>it ends once all ranks together change by less</source>
            <translation>所有排名值的变化之和小于此值时结束</translation>
        </message>
        <message>
            <source>Weakly connected components of a graph</source>
            <translation>图的弱连通分量</translation>
        </message>
        <message>
            <source>Communities of a graph by label propagation</source>
            <translation>用标签传播发现图中的社区</translation>
        </message>
        <message>
            <source>unset: as the data set says, else 10</source>
            <translation>未设置：以数据集为准，否则为 10</translation>
        </message>
        <message>
            <source>The greatest value spreads through a graph</source>
            <translation>最大值在图中传播</translation>
        </message>
        <message>
            <source>Supersteps given as counts, such as those of a recorded run</source>
            <translation>以计数给出的超步，例如来自一次实际运行的记录</translation>
        </message>
        <message>
            <source>active vertices of each superstep, with colons between</source>
            <translation>各超步的活跃顶点数，用冒号分隔</translation>
        </message>
        <message>
            <source>messages of each superstep, with colons between</source>
            <translation>各超步的消息数，用冒号分隔</translation>
        </message>
        <message>
            <source>unset: the most that are active</source>
            <translation>未设置：活跃顶点数的最大值</translation>
        </message>
        <message>
            <source>unset: the most messages of a superstep</source>
            <translation>未设置：单个超步消息数的最大值</translation>
        </message>
        <message>
            <source>Vertex programs in supersteps, with a barrier after each</source>
            <translation>按超步运行顶点程序，每个超步之后屏障同步</translation>
        </message>
        <message>
            <source>preset: bsp is the textbook's model, 2010 has the times of the paper's cluster, giraph the defaults of Giraph 1</source>
            <translation>预设：bsp 是教科书模型，2010 采用论文集群的耗时，giraph 采用 Giraph 1 的默认值</translation>
        </message>
        <message>
            <source>giraph.maxWorkers; unset: as many as the cores hold</source>
            <translation>giraph.maxWorkers；未设置：核心能容纳多少就用多少</translation>
        </message>
        <message>
            <source>cores of a worker, each taking one partition at a time: giraph.numComputeThreads</source>
            <translation>一个工作进程的核心数，每个核心一次处理一个分区：giraph.numComputeThreads</translation>
        </message>
        <message>
            <source>giraph.userPartitionCount; unset: one a thread, with giraph workers squared</source>
            <translation>giraph.userPartitionCount；未设置：每个线程一个，giraph 为工作进程数的平方</translation>
        </message>
        <message>
            <source>hash: id mod partitions; range: consecutive ids; balanced: equal sums of degrees; greedy: that, with few cut edges</source>
            <translation>hash：编号对分区数取模；range：连续的编号；balanced：度数之和相等；greedy：同上，且切割边少</translation>
        </message>
        <message>
            <source>a worker merges its messages for one vertex: giraph.messageCombinerClass</source>
            <translation>工作进程合并它发往同一顶点的消息：giraph.messageCombinerClass</translation>
        </message>
        <message>
            <source>messages travel while workers compute; by version: not with bsp</source>
            <translation>消息在计算的同时传输；按版本：bsp 不这样做</translation>
        </message>
        <message>
            <source>time of a barrier with its aggregators; unset: 5 ms, with 2010 221 ms</source>
            <translation>一次屏障同步（含聚合器）的时间；未设置：5 ms，2010 为 221 ms</translation>
        </message>
        <message>
            <source>of an active vertex on the fastest core; unset: by the job's work, with 2010 3.34 us</source>
            <translation>一个活跃顶点在最快核心上的耗时；未设置：按作业的计算量，2010 为 3.34 us</translation>
        </message>
        <message>
            <source>of reading a message on the fastest core; unset: by the job's work, with 2010 1.67 us</source>
            <translation>在最快核心上读取一条消息的耗时；未设置：按作业的计算量，2010 为 1.67 us</translation>
        </message>
        <message>
            <source>the graph is read and sent to its workers first; by version: not with 2010</source>
            <translation>先读取图并分发给各工作进程；按版本：2010 不这样做</translation>
        </message>
        <message>
            <source>supersteps between save points, 0 for none: giraph.checkpointFrequency</source>
            <translation>检查点之间的超步数，0 表示不写：giraph.checkpointFrequency</translation>
        </message>
        <message>
            <source>young, daly: save points follow that interval in place of checkpointEvery</source>
            <translation>young、daly：按该间隔写检查点，代替 checkpointEvery</translation>
        </message>
        <message>
            <source>mean time between failures of the whole job, for young and daly; unset: by the failure plan</source>
            <translation>整个作业的平均故障间隔，用于 young 和 daly；未设置：按故障方案</translation>
        </message>
        <message>
            <source>of the input and of save points: dfs.replication</source>
            <translation>输入和检查点的副本数：dfs.replication</translation>
        </message>
        <message>
            <source>basic: all go back; confined: only lost partitions, fed from logs of messages</source>
            <translation>basic：全部回滚；confined：只回滚丢失的分区，消息来自日志</translation>
        </message>
        <message>
            <source>without a save point the job begins again, else it fails; by version: not with giraph</source>
            <translation>没有检查点时作业从头再来，否则失败；按版本：giraph 不从头再来</translation>
        </message>
        <message>
            <source>silence after which a worker is dead: giraph.zkSessionMsecTimeout; unset: 10 s, with giraph 60 s</source>
            <translation>沉默多久后判定工作进程失效：giraph.zkSessionMsecTimeout；未设置：10 s，giraph 为 60 s</translation>
        </message>
        <message>
            <source>the job fails at the failure after so many</source>
            <translation>恢复这么多次之后再遇故障，作业即告失败</translation>
        </message>
        <message>
            <source>Ray: owners lease workers from raylets; object store, actors, tasks that start tasks, placement groups.</source>
            <translation>Ray：所有者向 raylet 租用工作进程；对象存储、actor、启动任务的任务、放置组。</translation>
        </message>
        <message>
            <source>Sets the costs from that release's benchmarks, and its health checks and policies.</source>
            <translation>按该版本的基准测试设定各项开销，并设定其健康检查和策略。</translation>
        </message>
        <message>
            <source>The node of the driver and the GCS; empty: the first that has cores.</source>
            <translation>驱动程序和 GCS 所在的节点；留空：第一个有核的节点。</translation>
        </message>
        <message>
            <source>Tasks and actors may run on the head (false: ray start --head --num-cpus=0).</source>
            <translation>任务和 actor 可以在头节点上运行（false：ray start --head --num-cpus=0）。</translation>
        </message>
        <message>
            <source>What submitting one call costs its owner; by version.</source>
            <translation>所有者提交一次调用的开销；随版本而定。</translation>
        </message>
        <message>
            <source>Round trip of a request between two processes, without the network; by version.</source>
            <translation>两个进程间一次请求的往返时间，不含网络；随版本而定。</translation>
        </message>
        <message>
            <source>The part of that round trip for which a call occupies its worker; by version.</source>
            <translation>该往返时间中调用占用工作进程的部分；随版本而定。</translation>
        </message>
        <message>
            <source>What storing one object costs, besides copying it; by version.</source>
            <translation>存入一个对象的开销，不含复制；随版本而定。</translation>
        </message>
        <message>
            <source>Rate of copying into the object store; by version.</source>
            <translation>复制到对象存储的速率；随版本而定。</translation>
        </message>
        <message>
            <source>The same into memory that the store has not used yet; empty: 3 GB/s, or putRate where that is given.</source>
            <translation>写入对象存储尚未用过的内存时的速率；留空：3 GB/s，若给出 putRate 则取其值。</translation>
        </message>
        <message>
            <source>What ray.get of stored objects costs; by version.</source>
            <translation>对已存储对象执行 ray.get 的开销；随版本而定。</translation>
        </message>
        <message>
            <source>What creating one actor costs the GCS, which does one at a time.</source>
            <translation>GCS 创建一个 actor 的开销；它一次只处理一个。</translation>
        </message>
        <message>
            <source>Utilisation up to which nodes are packed (scheduler_spread_threshold).</source>
            <translation>利用率低于此值时优先填满节点（scheduler_spread_threshold）。</translation>
        </message>
        <message>
            <source>Share of the nodes among which one is drawn (scheduler_top_k_fraction); by version.</source>
            <translation>在多大比例的节点中随机选一个（scheduler_top_k_fraction）；随版本而定。</translation>
        </message>
        <message>
            <source>Time between the reports of raylets (raylet_report_resources_period_milliseconds).</source>
            <translation>raylet 两次汇报的间隔（raylet_report_resources_period_milliseconds）。</translation>
        </message>
        <message>
            <source>Age from which a lease takes no further task (worker_lease_timeout_milliseconds).</source>
            <translation>租约超过此时长后不再接新任务（worker_lease_timeout_milliseconds）。</translation>
        </message>
        <message>
            <source>Open lease requests of one shape (max_pending_lease_requests_per_scheduling_category); 0: as many as nodes, at least 10.</source>
            <translation>资源需求相同的未决租约请求数（max_pending_lease_requests_per_scheduling_category）；0：等于节点数，至少 10。</translation>
        </message>
        <message>
            <source>Ask the raylet that holds most argument bytes first (locality_aware_leasing_enabled).</source>
            <translation>先询问持有参数字节最多的 raylet（locality_aware_leasing_enabled）。</translation>
        </message>
        <message>
            <source>Delay leases of one function beyond what the CPUs of a node hold (worker_cap_enabled).</source>
            <translation>同一函数的租约超出节点 CPU 的容量时予以延迟（worker_cap_enabled）。</translation>
        </message>
        <message>
            <source>Time to start a worker process; one for each core is there from the start.</source>
            <translation>启动一个工作进程的时间；开始时每个核已有一个。</translation>
        </message>
        <message>
            <source>Memory of a worker process before it runs anything.</source>
            <translation>工作进程尚未运行任何内容时占用的内存。</translation>
        </message>
        <message>
            <source>Results up to this size return to the owner (max_direct_call_object_size).</source>
            <translation>不超过此大小的结果直接返回所有者（max_direct_call_object_size）。</translation>
        </message>
        <message>
            <source>Size of each object store (object_store_memory).</source>
            <translation>每个对象存储的大小（object_store_memory）。</translation>
        </message>
        <message>
            <source>Else its share of the memory of a node, up to 200 GB.</source>
            <translation>未给出大小时，它占节点内存的比例，最多 200 GB。</translation>
        </message>
        <message>
            <source>Share of the store from which primary copies are spilled (object_spilling_threshold).</source>
            <translation>主副本占对象存储达到此比例时开始溢写（object_spilling_threshold）。</translation>
        </message>
        <message>
            <source>Objects are spilled together until they have this size (min_spilling_size).</source>
            <translation>对象合并溢写，直到达到此大小（min_spilling_size）。</translation>
        </message>
        <message>
            <source>Spills of one node at a time (max_io_workers).</source>
            <translation>一个节点同时进行的溢写数（max_io_workers）。</translation>
        </message>
        <message>
            <source>What one node sends at a time (object_manager_max_bytes_in_flight).</source>
            <translation>一个节点同时发送的数据量（object_manager_max_bytes_in_flight）。</translation>
        </message>
        <message>
            <source>Time after which a pull asks another holder (object_manager_pull_timeout_ms).</source>
            <translation>拉取等待多久后改问另一个持有者（object_manager_pull_timeout_ms）。</translation>
        </message>
        <message>
            <source>Retries and reconstructions of a task that does not say (max_retries).</source>
            <translation>未自行指定的任务可重试和重建的次数（max_retries）。</translation>
        </message>
        <message>
            <source>An error of the failure plan ends the worker process, or is raised (retry_exceptions false or true).</source>
            <translation>故障方案中的错误会终止工作进程，或作为异常抛出（retry_exceptions 为 false 或 true）。</translation>
        </message>
        <message>
            <source>Lineage that an owner keeps before it evicts half (max_lineage_bytes).</source>
            <translation>所有者保留的血缘达到此大小后逐出一半（max_lineage_bytes）。</translation>
        </message>
        <message>
            <source>Time until a node that refuses health checks is dead (health_check_period_ms); by version.</source>
            <translation>拒绝健康检查的节点多久后被判定死亡（health_check_period_ms）；随版本而定。</translation>
        </message>
        <message>
            <source>The same for a node that hangs (health_check_timeout_ms); by version.</source>
            <translation>同上，用于卡住的节点（health_check_timeout_ms）；随版本而定。</translation>
        </message>
        <message>
            <source>Share of memory from which workers are killed (memory_usage_threshold).</source>
            <translation>内存用量达到此比例时终止工作进程（memory_usage_threshold）。</translation>
        </message>
        <message>
            <source>Time between looks of the memory monitor (memory_monitor_refresh_ms), 0: none; by version.</source>
            <translation>内存监视器的检查间隔（memory_monitor_refresh_ms），0：不监视；随版本而定。</translation>
        </message>
        <message>
            <source>Time of one call on a core of 1 Gflop/s.</source>
            <translation>一次调用在 1 Gflop/s 的核上的用时。</translation>
        </message>
        <message>
            <source>Size of the result of one call.</source>
            <translation>一次调用的结果大小。</translation>
        </message>
        <message>
            <source>Calls of each client.</source>
            <translation>每个客户端的调用数。</translation>
        </message>
        <message>
            <source>Callers: the driver alone, or so many actors.</source>
            <translation>调用者：仅驱动程序，或这么多个 actor。</translation>
        </message>
        <message>
            <source>Calls that a client has under way at most: 1 waits for each, 0 for none.</source>
            <translation>每个客户端最多同时进行的调用数：1 表示逐个等待，0 表示不等待。</translation>
        </message>
        <message>
            <source>Standard deviation of the time over its mean, log-normal.</source>
            <translation>用时的标准差与均值之比，对数正态分布。</translation>
        </message>
        <message>
            <source>Calls of one remote function, from one client or several.</source>
            <translation>一个或多个客户端调用同一个远程函数。</translation>
        </message>
        <message>
            <source>CPUs that a task asks for (num_cpus).</source>
            <translation>任务申请的 CPU 数（num_cpus）。</translation>
        </message>
        <message>
            <source>Memory that a task uses without asking for it.</source>
            <translation>任务未申请却实际使用的内存。</translation>
        </message>
        <message>
            <source>How tasks are placed (scheduling_strategy).</source>
            <translation>任务的放置方式（scheduling_strategy）。</translation>
        </message>
        <message>
            <source>Objects that the driver puts and every task reads.</source>
            <translation>由驱动程序 put、每个任务都读取的对象数。</translation>
        </message>
        <message>
            <source>Size of each of those objects.</source>
            <translation>其中每个对象的大小。</translation>
        </message>
        <message>
            <source>Calls of a method, dealt in turn to a pool of actors.</source>
            <translation>方法调用，轮流分给一组 actor。</translation>
        </message>
        <message>
            <source>Actors in the pool.</source>
            <translation>这组 actor 的个数。</translation>
        </message>
        <message>
            <source>CPUs that an actor holds while it lives (num_cpus).</source>
            <translation>actor 存活期间占用的 CPU 数（num_cpus）。</translation>
        </message>
        <message>
            <source>Calls that an actor runs at once (max_concurrency).</source>
            <translation>一个 actor 同时运行的调用数（max_concurrency）。</translation>
        </message>
        <message>
            <source>Restarts of an actor, and retries of a call (max_restarts, max_task_retries).</source>
            <translation>actor 的重启次数和调用的重试次数（max_restarts、max_task_retries）。</translation>
        </message>
        <message>
            <source>Fibonacci numbers by tasks that start two tasks and wait for them.</source>
            <translation>斐波那契数：每个任务启动两个任务并等待它们。</translation>
        </message>
        <message>
            <source>The number that is asked for.</source>
            <translation>求第几个数。</translation>
        </message>
        <message>
            <source>Calls for a smaller number start no tasks.</source>
            <translation>小于此数的调用不再启动任务。</translation>
        </message>
        <message>
            <source>A search in which every task starts the tasks of its subtrees and waits for them.</source>
            <translation>搜索：每个任务启动其各子树的任务并等待它们。</translation>
        </message>
        <message>
            <source>Levels below the root.</source>
            <translation>根以下的层数。</translation>
        </message>
        <message>
            <source>Tasks that a task starts.</source>
            <translation>每个任务启动的任务数。</translation>
        </message>
        <message>
            <source>The driver puts one object, and an actor on each of the next nodes reads it.</source>
            <translation>驱动程序 put 一个对象，其后每个节点上的一个 actor 读取它。</translation>
        </message>
        <message>
            <source>Size of the object.</source>
            <translation>对象的大小。</translation>
        </message>
        <message>
            <source>Actors that read it.</source>
            <translation>读取它的 actor 数。</translation>
        </message>
        <message>
            <source>Objects that are put into the object store, and read back.</source>
            <translation>把对象放入对象存储，再读回。</translation>
        </message>
        <message>
            <source>Objects that each client puts.</source>
            <translation>每个客户端 put 的对象数。</translation>
        </message>
        <message>
            <source>Keep every reference, not only the last, so that the store fills.</source>
            <translation>保留全部引用而不只是最后一个，使对象存储被填满。</translation>
        </message>
        <message>
            <source>How often what is kept is read back.</source>
            <translation>保留的对象被读回的次数。</translation>
        </message>
        <message>
            <source>Placement groups that are made, awaited and removed.</source>
            <translation>创建、等待并移除放置组。</translation>
        </message>
        <message>
            <source>Placement groups.</source>
            <translation>放置组的个数。</translation>
        </message>
        <message>
            <source>Bundles of each.</source>
            <translation>每组的资源束数。</translation>
        </message>
        <message>
            <source>CPUs of a bundle.</source>
            <translation>每个资源束的 CPU 数。</translation>
        </message>
        <message>
            <source>How the bundles of a group are placed.</source>
            <translation>组内资源束的放置方式。</translation>
        </message>
        <message>
            <source>Start an actor in every bundle.</source>
            <translation>在每个资源束中启动一个 actor。</translation>
        </message>
        <message>
            <source>whose defaults apply; auto: that of the log, else 4.0</source>
            <translation>采用哪个版本的默认值；auto：日志的版本，否则为 4.0</translation>
        </message>
        <message>
            <source>order among jobs (spark.scheduler.mode); auto: fair if the job has pools</source>
            <translation>作业之间的顺序（spark.scheduler.mode）；auto：作业有调度池时为 fair</translation>
        </message>
        <message>
            <source>cores of a task (spark.task.cpus); unset: as the job says</source>
            <translation>每个任务的核数（spark.task.cpus）；不设：按作业所写</translation>
        </message>
        <message>
            <source>time of a task beside its run: launch, unpacking and report</source>
            <translation>任务运行之外的耗时：启动、解包和汇报</translation>
        </message>
        <message>
            <source>share of a task&#x27;s computing that goes on while its shuffle blocks arrive</source>
            <translation>任务的计算中，在混洗数据块到达期间同时进行的比例</translation>
        </message>
        <message>
            <source>wait at each level of locality (spark.locality.wait); unset: 3 s</source>
            <translation>每个本地性级别的等待时间（spark.locality.wait）；不设：3 s</translation>
        </message>
        <message>
            <source>wait for the executor with the cached data (spark.locality.wait.process)</source>
            <translation>等待缓存着数据的执行器的时间（spark.locality.wait.process）</translation>
        </message>
        <message>
            <source>wait for a node with the data (spark.locality.wait.node)</source>
            <translation>等待存有数据的节点的时间（spark.locality.wait.node）</translation>
        </message>
        <message>
            <source>wait for a rack with the data (spark.locality.wait.rack)</source>
            <translation>等待存有数据的机架的时间（spark.locality.wait.rack）</translation>
        </message>
        <message>
            <source>every launch restarts the wait (spark.locality.wait.legacyResetOnTaskLaunch); auto: before 3.1</source>
            <translation>每次启动任务都重新计时（spark.locality.wait.legacyResetOnTaskLaunch）；auto：3.1 之前开启</translation>
        </message>
        <message>
            <source>reducers prefer nodes with a fifth of their input (spark.shuffle.reduceLocality.enabled)</source>
            <translation>reduce 任务偏好存有其五分之一输入的节点（spark.shuffle.reduceLocality.enabled）</translation>
        </message>
        <message>
            <source>time between offers of all free cores (spark.scheduler.revive.interval); 0: at once</source>
            <translation>两次分配全部空闲核的间隔（spark.scheduler.revive.interval）；0：立即</translation>
        </message>
        <message>
            <source>slow tasks get a copy (spark.speculation); auto: as the log says, else no</source>
            <translation>为慢任务启动副本（spark.speculation）；auto：按日志，否则关闭</translation>
        </message>
        <message>
            <source>share of a stage that must be done first (spark.speculation.quantile); unset: 0.75, since 4.0 0.9</source>
            <translation>阶段须先完成的比例（spark.speculation.quantile）；不设：0.75，4.0 起为 0.9</translation>
        </message>
        <message>
            <source>times the median that is slow (spark.speculation.multiplier); unset: 1.5, since 4.0 3</source>
            <translation>超过中位数多少倍算慢（spark.speculation.multiplier）；不设：1.5，4.0 起为 3</translation>
        </message>
        <message>
            <source>time between looks for slow tasks (spark.speculation.interval)</source>
            <translation>两次查找慢任务的间隔（spark.speculation.interval）</translation>
        </message>
        <message>
            <source>younger tasks get no copy (spark.speculation.minTaskRuntime)</source>
            <translation>运行时间更短的任务不启动副本（spark.speculation.minTaskRuntime）</translation>
        </message>
        <message>
            <source>age for a copy in stages that fit on one executor (spark.speculation.task.duration.threshold)</source>
            <translation>一个执行器就能容纳的阶段中，任务运行多久后启动副本（spark.speculation.task.duration.threshold）</translation>
        </message>
        <message>
            <source>tasks that read fast enough get their copy later (spark.speculation.efficiency.enabled); auto: since 3.4</source>
            <translation>读得够快的任务晚些才启动副本（spark.speculation.efficiency.enabled）；auto：3.4 起开启</translation>
        </message>
        <message>
            <source>failures of one task that end its job (spark.task.maxFailures); unset: 4</source>
            <translation>一个任务失败多少次就终止作业（spark.task.maxFailures）；不设：4</translation>
        </message>
        <message>
            <source>failures of a stage in a row that end its job (spark.stage.maxConsecutiveAttempts)</source>
            <translation>一个阶段连续失败多少次就终止作业（spark.stage.maxConsecutiveAttempts）</translation>
        </message>
        <message>
            <source>a task avoids executors on which it failed, a stage those on which two did (spark.excludeOnFailure.enabled)</source>
            <translation>任务避开自己失败过的执行器，阶段避开有两个任务失败过的执行器（spark.excludeOnFailure.enabled）</translation>
        </message>
        <message>
            <source>silence after which an executor is lost (spark.network.timeout); unset: 120 s</source>
            <translation>执行器沉默多久算丢失（spark.network.timeout）；不设：120 s</translation>
        </message>
        <message>
            <source>further tries of a fetch (spark.shuffle.io.maxRetries)</source>
            <translation>拉取的重试次数（spark.shuffle.io.maxRetries）</translation>
        </message>
        <message>
            <source>time between them (spark.shuffle.io.retryWait)</source>
            <translation>两次重试的间隔（spark.shuffle.io.retryWait）</translation>
        </message>
        <message>
            <source>shuffle files outlive their executor (spark.shuffle.service.enabled); auto: as the log says, else no</source>
            <translation>混洗文件不随执行器消失（spark.shuffle.service.enabled）；auto：按日志，否则关闭</translation>
        </message>
        <message>
            <source>nodes, separated by blanks, whose executor exits while the node lives on</source>
            <translation>执行器退出而节点仍在的节点，以空格分隔</translation>
        </message>
        <message>
            <source>when those executors exit</source>
            <translation>这些执行器退出的时刻</translation>
        </message>
        <message>
            <source>time until new ones have taken their place</source>
            <translation>新执行器接替它们所需的时间</translation>
        </message>
        <message>
            <source>heap of an executor (spark.executor.memory); unset: the memory of its node</source>
            <translation>执行器的堆大小（spark.executor.memory）；不设：所在节点的内存</translation>
        </message>
        <message>
            <source>share of the heap less 300 MiB for tasks and the cache (spark.memory.fraction)</source>
            <translation>堆减去 300 MiB 后供任务和缓存使用的比例（spark.memory.fraction）</translation>
        </message>
        <message>
            <source>share of that which tasks cannot take from the cache (spark.memory.storageFraction)</source>
            <translation>其中任务不能从缓存夺走的比例（spark.memory.storageFraction）</translation>
        </message>
        <message>
            <source>bytes in memory for each byte in a file</source>
            <translation>文件中每个字节在内存中占的字节数</translation>
        </message>
        <message>
            <source>copies of stored output, unless the job says (dfs.replication)</source>
            <translation>所存输出的副本数，作业另有规定的除外（dfs.replication）</translation>
        </message>
        <message>
            <source>node that gets results and sends broadcasts; empty: the storage node, else the first</source>
            <translation>接收结果并发出广播的节点；留空：存储节点，否则为第一个节点</translation>
        </message>
        <message>
            <source>partitions follow the sizes of the shuffle (spark.sql.adaptive.enabled); auto: since 3.2</source>
            <translation>按混洗的数据量调整分区（spark.sql.adaptive.enabled）；auto：3.2 起开启</translation>
        </message>
        <message>
            <source>small partitions are merged (spark.sql.adaptive.coalescePartitions.enabled)</source>
            <translation>合并小分区（spark.sql.adaptive.coalescePartitions.enabled）</translation>
        </message>
        <message>
            <source>size that it aims at (spark.sql.adaptive.advisoryPartitionSizeInBytes)</source>
            <translation>目标分区大小（spark.sql.adaptive.advisoryPartitionSizeInBytes）</translation>
        </message>
        <message>
            <source>least size of a merged partition (spark.sql.adaptive.coalescePartitions.minPartitionSize); unset: 1 MiB since 3.2</source>
            <translation>合并后分区的最小大小（spark.sql.adaptive.coalescePartitions.minPartitionSize）；不设：3.2 起为 1 MiB</translation>
        </message>
        <message>
            <source>tasks that merging tries to keep (spark.default.parallelism); unset: all cores</source>
            <translation>合并时尽量保留的任务数（spark.default.parallelism）；不设：总核数</translation>
        </message>
        <message>
            <source>large partitions of a join are split (spark.sql.adaptive.skewJoin.enabled)</source>
            <translation>拆分连接中的大分区（spark.sql.adaptive.skewJoin.enabled）</translation>
        </message>
        <message>
            <source>times the median that is large (spark.sql.adaptive.skewJoin.skewedPartitionFactor)</source>
            <translation>超过中位数多少倍算大（spark.sql.adaptive.skewJoin.skewedPartitionFactor）</translation>
        </message>
        <message>
            <source>smaller partitions stay whole (spark.sql.adaptive.skewJoin.skewedPartitionThresholdInBytes)</source>
            <translation>更小的分区不拆分（spark.sql.adaptive.skewJoin.skewedPartitionThresholdInBytes）</translation>
        </message>
        <message>
            <source>Apache Spark: stages of tasks on executors, with shuffle files, a cache and recovery by lineage</source>
            <translation>Apache Spark：在执行器上分阶段运行任务，有混洗文件、缓存，并按血缘恢复</translation>
        </message>
        <message>
            <source>Begin a backup of every task that remains near the end</source>
            <translation>接近结束时为每个剩余任务启动备份</translation>
        </message>
        <message>
            <source>early reduces take cores from the maps</source>
            <translation>提前启动的 reduce 占用了 map 的核心</translation>
        </message>
        <message>
            <source>ceil(maps / map slots)</source>
            <translation>ceil(map 数 / map 槽位数)</translation>
        </message>
        <message>
            <source>ceil(reduces / reduce slots)</source>
            <translation>ceil(reduce 数 / reduce 槽位数)</translation>
        </message>
        <message>
            <source>waves x mean map + ramp / 2</source>
            <translation>波数 × map 平均用时 + 爬升时间 / 2</translation>
        </message>
        <message>
            <source>waves x mean map</source>
            <translation>波数 × map 平均用时</translation>
        </message>
        <message>
            <source>bytes / bandwidth of the busiest link or disk</source>
            <translation>字节数 / 最忙的链路或磁盘的带宽</translation>
        </message>
        <message>
            <source>bytes / bandwidth of the busiest link or disk + waits for maps and slots</source>
            <translation>字节数 / 最忙的链路或磁盘的带宽 + 等待 map 和槽位的时间</translation>
        </message>
        <message>
            <source>a reduce fetches from few nodes at once</source>
            <translation>一个 reduce 同时只从少数节点拉取</translation>
        </message>
        <message>
            <source>map output x (1 - 1 / nodes)</source>
            <translation>map 输出 × (1 - 1 / 节点数)</translation>
        </message>
        <message>
            <source>start-up + map waves x map + shuffle after the maps + reduce waves x reduce</source>
            <translation>启动 + map 波数 × map 用时 + map 之后的混洗 + reduce 波数 × reduce 用时</translation>
        </message>
        <message>
            <source>mean of 1 - C(N-r, k)/C(N, k) over the k nodes still free</source>
            <translation>1 - C(N-r, k)/C(N, k) 的平均值，k 为仍空闲的节点数</translation>
        </message>
        <message>
            <source>mean of 1 - (1 - r/N)^k over the k splits that still wait</source>
            <translation>1 - (1 - r/N)^k 的平均值，k 为仍在等待的分片数</translation>
        </message>
        <message>
            <source>the job waits for nodes with a split</source>
            <translation>作业会等待存有分片的节点</translation>
        </message>
        <message>
            <source>S1 + slots × result of a root; S1 is the peak of one thread alone</source>
            <translation>S1 + 槽位数 × 根任务的结果；S1 是单线程运行时的峰值</translation>
        </message>
        <message>
            <source>an estimate without replicas</source>
            <translation>不计副本的估计值</translation>
        </message>
        <message>
            <source>workers × S1 + threads × result of a root; S1 is the peak of one thread alone</source>
            <translation>工作进程数 × S1 + 线程数 × 根任务的结果；S1 是单线程运行时的峰值</translation>
        </message>
        <message>
            <source>an estimate without replicas; more where results wait for roots of other workers</source>
            <translation>不计副本的估计值；结果要等其他工作进程的根任务时会更多</translation>
        </message>
        <message>
            <source>max(work / threads, longest path with a round trip to the scheduler for each task, tasks × perTask)</source>
            <translation>max(计算量 / 线程数, 每个任务都与调度器往返一次的最长路径, 任务数 × perTask)</translation>
        </message>
        <message>
            <source>a lower bound: transfers, spilling and failures add to it</source>
            <translation>这是下界，未计传输、溢写和故障</translation>
        </message>
        <message>
            <source>tasks × perTask</source>
            <translation>任务数 × perTask</translation>
        </message>
        <message>
            <source>sum over the workers of max(ceil(saturation × threads), 1)</source>
            <translation>各工作进程的 max(ceil(saturation × 线程数), 1) 之和</translation>
        </message>
        <message>
            <source>sum over the map stages of tasks / executors</source>
            <translation>各 map 阶段的（任务数 / 执行器数）之和</translation>
        </message>
        <message>
            <source>sum over the map stages of ceil(tasks / executors / slots left)</source>
            <translation>各 map 阶段的 ceil(任务数 / 执行器数 / 剩余槽位数) 之和</translation>
        </message>
        <message>
            <source>those waves x the mean task of their stage</source>
            <translation>这些波次 × 所在阶段的任务平均用时</translation>
        </message>
        <message>
            <source>along the stages: max(waves x mean task, longest task) + input + shuffle + output</source>
            <translation>沿各阶段累加：max(波数 × 任务平均用时, 最长任务) + 输入 + 混洗 + 输出</translation>
        </message>
        <message>
            <source>the nodes differ; the formula takes their mean</source>
            <translation>节点各不相同，公式取其平均值</translation>
        </message>
        <message>
            <source>sum over the stages of ceil(tasks / slots)</source>
            <translation>各阶段的 ceil(任务数 / 槽位数) 之和</translation>
        </message>
        <message>
            <source>sum over the shuffles of bytes / bandwidth of the busiest link or disk</source>
            <translation>各次混洗的（字节数 / 最忙的链路或磁盘的带宽）之和</translation>
        </message>
        <message>
            <source>the formula has all reducers fetch at once, not in waves</source>
            <translation>公式假定所有 reduce 任务同时拉取，不分波次</translation>
        </message>
        <message>
            <source>(shuffled bytes that leave their node + replicas) / (executors x bandwidth)</source>
            <translation>(离开本节点的混洗字节数 + 副本) / (执行器数 × 带宽)</translation>
        </message>
        <message>
            <source>messages travel while workers compute, which the formula does not allow</source>
            <translation>消息在工作进程计算的同时传输，公式未计入这种重叠</translation>
        </message>
        <message>
            <source>loading + sum of (max w + g max h + l) + saving</source>
            <translation>加载 + Σ(max w + g max h + l) + 保存</translation>
        </message>
        <message>
            <source>save points by Young's or Daly's interval are left out</source>
            <translation>未计按 Young 或 Daly 间隔写的检查点</translation>
        </message>
        <message>
            <source>sum of (max w + g max h + l)</source>
            <translation>Σ(max w + g max h + l)</translation>
        </message>
        <message>
            <source>sum of (max w - mean w)</source>
            <translation>Σ(max w - w 的平均值)</translation>
        </message>
        <message>
            <source>edges x (1 - 1 / workers)</source>
            <translation>边数 × (1 - 1 / 工作进程数)</translation>
        </message>
        <message>
            <source>bytes / bandwidth</source>
            <translation>字节数 / 带宽</translation>
        </message>
        <message>
            <source>no way of sharing it is faster</source>
            <translation>任何分发方式都不会更快</translation>
        </message>
        <message>
            <source>receiving nodes x bytes / bandwidth</source>
            <translation>接收节点数 × 字节数 / 带宽</translation>
        </message>
        <message>
            <source>receivers do not serve each other</source>
            <translation>接收方之间不互相转发</translation>
        </message>
        <message>
            <source>max(calls of one owner x submitCost, work / cores, longest path)</source>
            <translation>max(一个所有者的调用数 × submitCost, 计算量 / 核心数, 最长路径)</translation>
        </message>
        <message>
            <source>a lower bound: leases, transfers and waits come on top</source>
            <translation>这是下界，未计租约、传输和等待</translation>
        </message>
        <message>
            <source>for a call that is awaited, on the node of its owner</source>
            <translation>针对在所有者节点上执行并被等待的调用</translation>
        </message>
        <message>
            <source>calls / that bound</source>
            <translation>调用数 / 该下界</translation>
        </message>
        <message>
            <source>an upper bound</source>
            <translation>这是上界</translation>
        </message>
        <message>
            <source>1 / (3 rpcTime): prepare, commit, remove</source>
            <translation>1 / (3 rpcTime)：准备、提交、移除</translation>
        </message>
        <message>
            <source>more where results wait for roots of other workers</source>
            <translation>结果要等其他工作进程的根任务时会更多</translation>
        </message>
        <message>
            <source>Data-parallel training that all-reduces buckets of gradients beside the backward pass</source>
            <translation>数据并行训练：在反向传播的同时对梯度桶做全归约</translation>
        </message>
        <message>
            <source>Data-parallel training in which workers pull weights from servers and push gradients to them</source>
            <translation>数据并行训练：工作进程从参数服务器拉取权重，并向其推送梯度</translation>
        </message>
        <message>
            <source>each takes one core or GPU; unset: one a node, at most one a sample of the batch</source>
            <translation>每个占用一个核心或 GPU；未设置时：每个节点一个，且不多于批次的样本数</translation>
        </message>
        <message>
            <source>gradients travel in buckets of a size, all in a single one, or layer by layer</source>
            <translation>梯度按固定大小分桶传输、全部放入一个桶，或逐层传输</translation>
        </message>
        <message>
            <source>the size of a bucket: bucket_cap_mb</source>
            <translation>梯度桶的大小：bucket_cap_mb</translation>
        </message>
        <message>
            <source>the size of the first bucket of a step</source>
            <translation>每个训练步第一个梯度桶的大小</translation>
        </message>
        <message>
            <source>a bucket travels as soon as the backward pass has filled it</source>
            <translation>反向传播一填满某个桶，就立即传输它</translation>
        </message>
        <message>
            <source>passes of a worker in a step; unset: 1, of a transformer one for each sequence</source>
            <translation>工作进程在一个训练步中做前向和反向传播的次数；未设置时：1，Transformer 则每个序列一次</translation>
        </message>
        <message>
            <source>gradients travel so many times smaller; what is learnt stays the same</source>
            <translation>梯度传输时的压缩倍数；学到的结果不变</translation>
        </message>
        <message>
            <source>at which gradients are compressed and expanded again; unset: it takes no time</source>
            <translation>压缩并解压梯度的速率；未设置时：不耗时</translation>
        </message>
        <message>
            <source>the last so many workers are always slow</source>
            <translation>最后这么多个工作进程始终较慢</translation>
        </message>
        <message>
            <source>how many times slower those compute</source>
            <translation>这些工作进程的计算耗时是正常的多少倍</translation>
        </message>
        <message>
            <source>sigma of a lognormal factor that each worker's computing always has</source>
            <translation>每个工作进程固有的计算耗时因子（对数正态分布）的 sigma</translation>
        </message>
        <message>
            <source>that a worker is slow in a step</source>
            <translation>工作进程在某个训练步中掉队的概率</translation>
        </message>
        <message>
            <source>how many times slower it computes then</source>
            <translation>掉队时的计算耗时是正常的多少倍</translation>
        </message>
        <message>
            <source>steps that are simulated before any is repeated; unset: about 10,000 flows' worth</source>
            <translation>开始复用之前完整仿真的训练步数；未设置时：约合 10,000 条流</translation>
        </message>
        <message>
            <source>of the all-reduce, unless the library is to choose</source>
            <translation>全归约的算法，也可以交给通信库选择</translation>
        </message>
        <message>
            <source>whose table chooses the algorithms of collectives</source>
            <translation>按哪个通信库的选择表来选集合通信算法</translation>
        </message>
        <message>
            <source>ZeRO: 1 shards the optimiser, 2 also the gradients, 3 (FSDP) also the weights; unset: the least that fits</source>
            <translation>ZeRO：1 对优化器状态分片，2 再对梯度分片，3（FSDP）再对权重分片；未设置时：放得下的最低阶段</translation>
        </message>
        <message>
            <source>elastic: after a stop it goes on with so many workers or more; unset: only with all</source>
            <translation>弹性训练：中断后只要有这么多工作进程就继续；未设置时：必须全部到齐</translation>
        </message>
        <message>
            <source>sync: one update of all gradients; async: each is applied as it comes; stale: that, within `slack`</source>
            <translation>sync：所有梯度合为一次更新；async：每个梯度到达即应用；stale：同 async，但领先不超过 `slack`</translation>
        </message>
        <message>
            <source>with stale: steps that a worker may be ahead of the slowest</source>
            <translation>用于 stale：工作进程最多可以领先最慢者的步数</translation>
        </message>
        <message>
            <source>with sync: a step does not wait for the last so many of the workers</source>
            <translation>用于 sync：每个训练步不等待最后这么多个工作进程</translation>
        </message>
        <message>
            <source>with stale and async: the rate is divided by nothing, by the workers, or by 1 + the staleness</source>
            <translation>用于 stale 和 async：学习率保持不变、除以工作进程数，或除以 1 + 陈旧度</translation>
        </message>
        <message>
            <source>equal parts of the weights; unset: one a machine, or if dedicated one for four machines</source>
            <translation>权重等分成的份数；未设置时：每台机器一份，独占机器时每四台机器配一份</translation>
        </message>
        <message>
            <source>each shard has a machine of its own; else they are on those of the workers</source>
            <translation>每个分片独占一台机器；否则放在工作进程所在的机器上</translation>
        </message>
        <message>
            <source>with sync and no backups: the workers of a machine pull once and add their gradients first</source>
            <translation>用于 sync 且没有备份工作进程时：同一台机器上的工作进程只拉取一次，并先把梯度相加</translation>
        </message>
        <message>
            <source>Go on with the workers that are left</source>
            <translation>用剩下的工作进程继续</translation>
        </message>
        <message>
            <source>Let no worker wait for another</source>
            <translation>让工作进程互不等待</translation>
        </message>
        <message>
            <source>Hold a server back as a spare</source>
            <translation>留出一台服务器作为备用</translation>
        </message>
        <message>
            <source>Save after every tenth step</source>
            <translation>每十步保存一次</translation>
        </message>
        <message>
            <source>Write save points behind the computing</source>
            <translation>在计算的同时于后台写检查点</translation>
        </message>
        <message>
            <source>servers held back for those that fail; unset: all that the ranks leave empty</source>
            <translation>留作备用、用来顶替故障服务器的服务器数；未设置时：进程没有占用的所有服务器</translation>
        </message>
        <message>
            <source>servers that fail under the running job, in 1000 server-days; Llama 3 had 3.8</source>
            <translation>作业运行期间每 1000 服务器·天发生故障的服务器数；Llama 3 为 3.8</translation>
        </message>
        <message>
            <source>for which a server is away after such a stop</source>
            <translation>这样的中断之后，服务器不可用的时间</translation>
        </message>
        <message>
            <source>from the crash of a node until it is noticed</source>
            <translation>从节点崩溃到被发现的时间</translation>
        </message>
        <message>
            <source>after which a node that hangs is taken for dead</source>
            <translation>无响应的节点经过这段时间被判定为失效</translation>
        </message>
        <message>
            <source>to find the fault and start all ranks again</source>
            <translation>找出故障并重启所有进程的时间</translation>
        </message>
        <message>
            <source>the job fails at the stop after so many</source>
            <translation>中断超过这么多次，作业即告失败</translation>
        </message>
        <message>
            <source>for which a save point blocks all ranks; unset: its bytes over storeRate, or without that a time that suits the system</source>
            <translation>写检查点时所有进程暂停的时间；未设置时：其大小除以 storeRate，没有该项则取适合该系统的时间</translation>
        </message>
        <message>
            <source>of a save point; unset: the state of the job</source>
            <translation>检查点的大小；未设置时：作业的状态大小</translation>
        </message>
        <message>
            <source>at which save points are written and read, by all ranks together</source>
            <translation>所有进程合计的检查点读写速率</translation>
        </message>
        <message>
            <source>a save point blocks for 5 s or checkpointTime, and is written while the ranks go on</source>
            <translation>检查点只让进程暂停 5 s 或 checkpointTime，随后在后台写入</translation>
        </message>
        <message>
            <source>steps between save points, 0 for none</source>
            <translation>两个检查点之间的步数，0 表示不写</translation>
        </message>
        <message>
            <source>of work between save points</source>
            <translation>两个检查点之间的计算时间</translation>
        </message>
        <message>
            <source>without those two, the interval follows from the rate of stops and random crashes</source>
            <translation>未给出上面两项时，间隔由中断和随机崩溃的频率算出</translation>
        </message>
        <message>
            <source>Training split over tensors, pipeline stages, experts and data</source>
            <translation>按张量、流水线、专家和数据切分的训练</translation>
        </message>
        <message>
            <source>GPUs that the job may take; unset: all but the spares</source>
            <translation>作业可以使用的 GPU 数；未设置时：备用之外的全部</translation>
        </message>
        <message>
            <source>of one sample between two stages, for a model of measured times</source>
            <translation>一个样本在相邻两级之间传输的数据量，用于按实测时间给出的模型</translation>
        </message>
        <message>
            <source>that a GPU is slow in a step</source>
            <translation>一个 GPU 在某一步变慢的概率</translation>
        </message>
        <message>
            <source>how many times as long it computes then</source>
            <translation>此时它的计算时间是平时的多少倍</translation>
        </message>
        <message>
            <source>one GPU of each stage is simulated for all of it; auto: in a large job</source>
            <translation>每级只仿真一个 GPU，代表整级；auto：大作业如此</translation>
        </message>
        <message>
            <source>servers</source>
            <translation>服务器数</translation>
        </message>
        <message>
            <source>GPUs of a server; each is a node</source>
            <translation>每台服务器的 GPU 数；每个 GPU 是一个节点</translation>
        </message>
        <message>
            <source>the GPU; it decides all values that are left empty</source>
            <translation>GPU 型号；留空的数值都由它决定</translation>
        </message>
        <message>
            <source>bandwidth of a GPU to the others of its server, each way, B/s</source>
            <translation>一个 GPU 到同一服务器内其他 GPU 的单向带宽，B/s</translation>
        </message>
        <message>
            <source>latency between two GPUs of a server, s</source>
            <translation>同一服务器内两个 GPU 之间的延迟，s</translation>
        </message>
        <message>
            <source>bandwidth of a port to other servers, each way, B/s</source>
            <translation>通往其他服务器的一个端口的单向带宽，B/s</translation>
        </message>
        <message>
            <source>ports of a server, which its GPUs share; empty = one for each GPU</source>
            <translation>每台服务器的端口数，由其 GPU 共用；留空 = 每个 GPU 一个</translation>
        </message>
        <message>
            <source>latency between GPUs of two servers, s</source>
            <translation>两台服务器的 GPU 之间的延迟，s</translation>
        </message>
        <message>
            <source>servers under one leaf switch</source>
            <translation>一台叶交换机下的服务器数</translation>
        </message>
        <message>
            <source>bandwidth of a leaf's ports over bandwidth of its uplink</source>
            <translation>叶交换机各端口的总带宽与其上行链路带宽之比</translation>
        </message>
        <message>
            <source>peak of a GPU in 16 bits, flop/s</source>
            <translation>GPU 的 16 位峰值算力，flop/s</translation>
        </message>
        <message>
            <source>peak of a GPU in 8 bits, flop/s</source>
            <translation>GPU 的 8 位峰值算力，flop/s</translation>
        </message>
        <message>
            <source>memory of a GPU, B; 0 = unlimited</source>
            <translation>GPU 的显存，B；0 = 不限</translation>
        </message>
        <message>
            <source>bandwidth of a GPU's memory, B/s; 0 = unlimited</source>
            <translation>GPU 的显存带宽，B/s；0 = 不限</translation>
        </message>
        <message>
            <source>share of the peak that matrix products sustain</source>
            <translation>矩阵乘法能持续达到的峰值比例</translation>
        </message>
        <message>
            <source>share of the memory's bandwidth that is reached</source>
            <translation>实际达到的显存带宽比例</translation>
        </message>
        <message>
            <source>time that a matrix product takes at least, s</source>
            <translation>一次矩阵乘法的最短用时，s</translation>
        </message>
        <message>
            <source>power of a GPU at full load, W</source>
            <translation>GPU 的满载功率，W</translation>
        </message>
        <message>
            <source>servers of GPUs, with a switch inside each and a leaf-spine network between them</source>
            <translation>GPU 服务器：每台内部有一个交换机，服务器之间是叶脊网络</translation>
        </message>
        <message>
            <source>GPUs that share every matrix product; empty = chosen</source>
            <translation>分担每次矩阵乘法的 GPU 数（张量并行）；留空 = 自动选择</translation>
        </message>
        <message>
            <source>stages over which the layers are spread; empty = chosen</source>
            <translation>各层分布到多少个流水级；留空 = 自动选择</translation>
        </message>
        <message>
            <source>chunks of layers on each stage, interleaved; empty = chosen</source>
            <translation>每个流水级上交错执行的层块数；留空 = 自动选择</translation>
        </message>
        <message>
            <source>GPUs that share the tokens of a sequence; empty = chosen</source>
            <translation>分担一个序列的词元的 GPU 数（上下文并行）；留空 = 自动选择</translation>
        </message>
        <message>
            <source>copies of the model that share the batch; empty = as many as there is room for</source>
            <translation>分担一个批次的模型副本数（数据并行）；留空 = 能放下多少就用多少</translation>
        </message>
        <message>
            <source>copies over which the experts of a layer are spread; empty = chosen</source>
            <translation>一层的专家分布到多少个副本上；留空 = 自动选择</translation>
        </message>
        <message>
            <source>sequences in one pass; empty = chosen</source>
            <translation>一个微批次的序列数；留空 = 自动选择</translation>
        </message>
        <message>
            <source>what ZeRO spreads over the copies: 1 the optimiser, 2 also gradients, 3 (FSDP) also weights; empty = chosen</source>
            <translation>ZeRO 在副本之间分片的内容：1 优化器状态，2 再加梯度，3（FSDP）再加权重；留空 = 自动选择</translation>
        </message>
        <message>
            <source>what the backward pass computes again to save memory: selective is the attention, and with fused attention also norms and activation functions</source>
            <translation>反向传播为节省显存而重新计算的内容：selective 重算注意力，使用融合注意力时还重算归一化和激活函数</translation>
        </message>
        <message>
            <source>order of a stage: one forward and one backward pass in turn, or all forward first</source>
            <translation>流水级的执行次序：前向与反向交替，或先做完全部前向</translation>
        </message>
        <message>
            <source>the GPUs that share products also share norms and their activations</source>
            <translation>分担矩阵乘法的 GPU 也分担归一化及其激活值</translation>
        </message>
        <message>
            <source>attention is one kernel that keeps no scores in memory (FlashAttention)</source>
            <translation>注意力由一个计算程序完成，不在显存中保留分数（FlashAttention）</translation>
        </message>
        <message>
            <source>bits of the numbers in the layers' products</source>
            <translation>各层矩阵乘法所用数值的位数</translation>
        </message>
        <message>
            <source>share of the peak that matrix products sustain; empty = the GPU's</source>
            <translation>矩阵乘法能持续达到的峰值比例；留空 = 取该 GPU 的值</translation>
        </message>
        <message>
            <source>share of the exchange of gradients and weights that computing may hide</source>
            <translation>梯度和权重的交换可被计算掩盖的比例</translation>
        </message>
        <message>
            <source>tokens of the fullest expert over the mean</source>
            <translation>最忙的专家的词元数与平均值之比</translation>
        </message>
        <message>
            <source>how much of the attention matrix counts in flop/s; older tables count the whole</source>
            <translation>注意力矩阵有多少计入 flop/s；较早的表格计入全部</translation>
        </message>
        <message>
            <source>the training of a transformer language model, by its shape</source>
            <translation>按结构描述的 Transformer 语言模型的训练</translation>
        </message>
        <message>
            <source>a known shape, which the other parameters change; own is like GPT's</source>
            <translation>已知的模型结构，可由其他参数修改；own 与 GPT 相仿</translation>
        </message>
        <message>
            <source>in place of a shape: one like Llama 3's with so many weights, such as 70B</source>
            <translation>代替具体结构：与 Llama 3 相仿、有这么多权重的模型，如 70B</translation>
        </message>
        <message>
            <source>steps of the optimiser; empty = 10</source>
            <translation>训练步数；留空 = 10</translation>
        </message>
        <message>
            <source>in place of steps: the tokens to train on, such as 15T</source>
            <translation>代替步数：用于训练的词元数，如 15T</translation>
        </message>
        <message>
            <source>sequences a step; empty = about as many tokens as is usual for the model</source>
            <translation>每步的序列数；留空 = 词元数约为该模型的常用值</translation>
        </message>
        <message>
            <source>tokens of a sequence</source>
            <translation>一个序列的词元数</translation>
        </message>
        <message>
            <source>layers of attention and feed-forward block</source>
            <translation>层数，每层含注意力和前馈块</translation>
        </message>
        <message>
            <source>numbers for each token between the layers (hidden size)</source>
            <translation>层与层之间每个词元的数值个数（隐藏维度）</translation>
        </message>
        <message>
            <source>attention heads</source>
            <translation>注意力头数</translation>
        </message>
        <message>
            <source>heads of keys and values</source>
            <translation>键和值的头数</translation>
        </message>
        <message>
            <source>inner width of a feed-forward block</source>
            <translation>前馈块的内部宽度</translation>
        </message>
        <message>
            <source>different tokens</source>
            <translation>词表大小</translation>
        </message>
        <message>
            <source>feed-forward blocks of a layer</source>
            <translation>每层的前馈块（专家）数</translation>
        </message>
        <message>
            <source>experts that each token goes to</source>
            <translation>每个词元送往的专家数</translation>
        </message>
        <message>
            <source>a feed-forward block has three matrices, not two</source>
            <translation>前馈块有三个矩阵而不是两个</translation>
        </message>
        <message>
            <source>input and output share one embedding</source>
            <translation>输入和输出共用一个嵌入矩阵</translation>
        </message>
        <message>
            <source>the training of any model, by its times on one worker; a small model may really learn</source>
            <translation>按单个工作节点上的用时描述的任意模型的训练；小模型可以真正学习</translation>
        </message>
        <message>
            <source>an image model with its times on a P100, or a small model that really learns</source>
            <translation>图像模型及其在 P100 上的用时，或真正学习的小模型</translation>
        </message>
        <message>
            <source>steps of the optimiser; empty = 20, or 200 where a model learns</source>
            <translation>训练步数；留空 = 20，模型真正学习时为 200</translation>
        </message>
        <message>
            <source>samples that one worker takes a step, which the times are for</source>
            <translation>一个工作节点每步处理的样本数，各项用时以此为准</translation>
        </message>
        <message>
            <source>samples a step, of all workers; empty = it grows with them, or 64 of a small model</source>
            <translation>所有工作节点每步的样本总数；留空 = 随工作节点数增长，小模型为 64</translation>
        </message>
        <message>
            <source>weights of the model</source>
            <translation>模型的权重数</translation>
        </message>
        <message>
            <source>bytes in which a weight or its gradient is sent</source>
            <translation>发送一个权重或其梯度所用的字节数</translation>
        </message>
        <message>
            <source>layers, of equal size and time</source>
            <translation>层数，各层大小和用时相同</translation>
        </message>
        <message>
            <source>samples a second on one worker, in place of forward and backward</source>
            <translation>一个工作节点每秒处理的样本数，代替 forward 和 backward</translation>
        </message>
        <message>
            <source>time of the forward pass, s</source>
            <translation>前向传播的用时，s</translation>
        </message>
        <message>
            <source>time of the backward pass, s; empty = twice the forward pass</source>
            <translation>反向传播的用时，s；留空 = 前向传播的两倍</translation>
        </message>
        <message>
            <source>time of the optimiser in a step, s</source>
            <translation>每步中优化器的用时，s</translation>
        </message>
        <message>
            <source>a small model that really learns in the steps of the timed one</source>
            <translation>随计时模型的训练步真正学习的小模型</translation>
        </message>
        <message>
            <source>learning rate of gradient descent</source>
            <translation>梯度下降的学习率</translation>
        </message>
        <message>
            <source>hidden units of the digit network, or dimensions of the quadratic</source>
            <translation>数字识别网络的隐藏单元数，或二次函数的维数</translation>
        </message>
        <message>
            <source>the loss whose time is reported</source>
            <translation>报告达到此损失的时间</translation>
        </message>
        <message>
            <source>Training on GPUs</source>
            <translation>在 GPU 上训练</translation>
        </message>
        <message>
            <source>Days to train</source>
            <translation>训练天数</translation>
        </message>
        <message>
            <source>no stops; attention left out</source>
            <translation>没有中断；不计注意力</translation>
        </message>
        <message>
            <source>Roofline with a round corner</source>
            <translation>拐角圆滑的屋顶线模型</translation>
        </message>
        <message>
            <source>numbers of two bytes</source>
            <translation>每个数值占两个字节</translation>
        </message>
        <message>
            <source>Bubble of a pipeline</source>
            <translation>流水线气泡</translation>
        </message>
        <message>
            <source>equal stages, free messages</source>
            <translation>各流水级相同，消息不花时间</translation>
        </message>
        <message>
            <source>Activations of a layer</source>
            <translation>一层的激活值</translation>
        </message>
        <message>
            <source>a layer of GPT, in 16 bits</source>
            <translation>GPT 的一层，16 位</translation>
        </message>
        <message>
            <source>What a stop may cost</source>
            <translation>一次中断允许的代价</translation>
        </message>
        <message>
            <source>every stop costs the same</source>
            <translation>每次中断的代价相同</translation>
        </message>
        <message>
            <source>Goodput under stops</source>
            <translation>有中断时的有效训练时间占比</translation>
        </message>
        <message>
            <source>exponential stops, enough spares</source>
            <translation>中断间隔服从指数分布，备用服务器充足</translation>
        </message>
        <message>
            <source>Waiting for a spare server</source>
            <translation>等待备用服务器</translation>
        </message>
        <message>
            <source>servers fail only while the job runs</source>
            <translation>服务器只在作业运行时发生故障</translation>
        </message>
        <message>
            <source>Ranks that compute, send, receive and meet in collectives</source>
            <translation>进行计算、发送、接收并参与集合通信的进程</translation>
        </message>
        <message>
            <source>whose table chooses the algorithms of collectives, and whose eager limit holds</source>
            <translation>由哪个库的选择表决定集合通信算法，并采用它的立即发送上限</translation>
        </message>
        <message>
            <source>mpirun -n; unset: as the program says, else one a core</source>
            <translation>mpirun -n；未设置时：由程序决定，否则每个核心一个进程</translation>
        </message>
        <message>
            <source>mpirun --map-by; core: one node is filled after the other; node: ranks go round the nodes</source>
            <translation>mpirun --map-by；core：依次填满各节点的核心；node：进程轮流放到各节点</translation>
        </message>
        <message>
            <source>at most so many on a node; unset: one a core</source>
            <translation>每个节点最多放这么多个进程；未设置时：每个核心一个</translation>
        </message>
        <message>
            <source>a larger message waits for its receive; unset: 128 KiB, with Open MPI 64 KiB and on one node 4 KiB, with NCCL 0</source>
            <translation>更长的消息要等对方发起接收；未设置时：128 KiB，Open MPI 为 64 KiB（同一节点内 4 KiB），NCCL 为 0</translation>
        </message>
        <message>
            <source>o of LogP: what a message takes of its sender's time, and again of its receiver's</source>
            <translation>LogP 的 o：一条消息占用发送方的时间，接收方同样如此</translation>
        </message>
        <message>
            <source>g of LogP: the least time between two sends of a rank</source>
            <translation>LogP 的 g：一个进程两次发送之间的最短间隔</translation>
        </message>
        <message>
            <source>smpi: latency and bandwidth depend on the size of a message, as in SimGrid</source>
            <translation>smpi：延迟和带宽随消息长度变化，与 SimGrid 相同</translation>
        </message>
        <message>
            <source>of a message between ranks of one node</source>
            <translation>同一节点内进程之间消息的延迟</translation>
        </message>
        <message>
            <source>of a message between ranks of one node; unset: its bytes take no time</source>
            <translation>同一节点内进程之间消息的速率；未设置时：传输不花时间</translation>
        </message>
        <message>
            <source>at which a rank reduces, 1/γ; unset: that takes no time</source>
            <translation>进程做归约的速率，即 1/γ；未设置时：归约不花时间</translation>
        </message>
        <message>
            <source>of every collective, such as the launch of NCCL's kernel</source>
            <translation>每次集合通信的启动时间，例如启动 NCCL 的计算程序</translation>
        </message>
        <message>
            <source>the share of the links' bandwidth that a reduction in switches reaches</source>
            <translation>交换机内归约能达到的链路带宽比例</translation>
        </message>
        <message>
            <source>in a collective of more messages, equal rounds are simulated as one; unset: 20000</source>
            <translation>集合通信的消息多于此数时，相同的各轮合并为一轮仿真；未设置时：20000</translation>
        </message>
        <message>
            <source>the mean share by which each stretch of computing takes longer, by chance</source>
            <translation>每段计算随机变长的平均比例</translation>
        </message>
        <message>
            <source>the distribution of that share</source>
            <translation>该比例的分布</translation>
        </message>
        <message>
            <source>iterations that repeat are simulated once and reused while nothing changes</source>
            <translation>重复的迭代只仿真一次，只要没有变化就复用</translation>
        </message>
        <message>
            <source>in long loops, iterations that differ are reused once their mean time is so certain; 0: never</source>
            <translation>长循环中各不相同的迭代，在平均时间的误差小于此值后按平均值复用；0：从不</translation>
        </message>
        <message>
            <source>the algorithm of this collective, unless the program names one</source>
            <translation>这种集合通信的算法，除非程序自己指定</translation>
        </message>
        <message>
            <source>every stretch of computing is taken to wait for the slowest of all ranks</source>
            <translation>假定每段计算都要等所有进程中最慢的一个</translation>
        </message>
        <message>
            <source>a collective is taken to begin when its last rank has entered</source>
            <translation>假定集合通信在最后一个进程进入时才开始</translation>
        </message>
        <message>
            <source>the formulas of collectives between nodes know neither sizeFactors nor the cost of copies</source>
            <translation>跨节点集合通信的公式不计入 sizeFactors 和节点内复制的开销</translation>
        </message>
        <message>
            <source>longest path: w</source>
            <translation>最长路径：w</translation>
        </message>
        <message>
            <source>longest path: w, o + α + nβ + o</source>
            <translation>最长路径：w，o + α + nβ + o</translation>
        </message>
        <message>
            <source>longest path: w, collectives</source>
            <translation>最长路径：w，集合通信</translation>
        </message>
        <message>
            <source>longest path: w, o + α + nβ + o, collectives</source>
            <translation>最长路径：w，o + α + nβ + o，集合通信</translation>
        </message>
        <message>
            <source>longest path: w (1 + E[max ε])</source>
            <translation>最长路径：w (1 + E[max ε])</translation>
        </message>
        <message>
            <source>longest path: w (1 + E[max ε]), o + α + nβ + o</source>
            <translation>最长路径：w (1 + E[max ε])，o + α + nβ + o</translation>
        </message>
        <message>
            <source>longest path: w (1 + E[max ε]), collectives</source>
            <translation>最长路径：w (1 + E[max ε])，集合通信</translation>
        </message>
        <message>
            <source>longest path: w (1 + E[max ε]), o + α + nβ + o, collectives</source>
            <translation>最长路径：w (1 + E[max ε])，o + α + nβ + o，集合通信</translation>
        </message>
        <message>
            <source>save points by a rule are written between the iterations of a loop that all ranks have, and this program has none</source>
            <translation>按规则写的检查点位于所有进程共有的循环的迭代之间，而这个程序没有这样的循环</translation>
        </message>
        <message>
            <source>one collective operation of MPI on all ranks</source>
            <translation>所有进程参与的一次 MPI 集合通信</translation>
        </message>
        <message>
            <source>the operation</source>
            <translation>集合通信操作</translation>
        </message>
        <message>
            <source>its algorithm; the first leaves the choice to the library</source>
            <translation>所用算法；第一项表示由通信库选择</translation>
        </message>
        <message>
            <source>size of the whole buffer, as nccl-tests count it</source>
            <translation>整个缓冲区的大小，按 nccl-tests 的算法计</translation>
        </message>
        <message>
            <source>number of ranks; left out, the system chooses by the platform</source>
            <translation>进程数；不填则由系统按平台决定</translation>
        </message>
        <message>
            <source>the root, where the operation has one</source>
            <translation>根进程（仅用于有根的操作）</translation>
        </message>
        <message>
            <source>segments of a pipelined algorithm; 0: its own choice</source>
            <translation>流水线算法的分段数；0：由算法决定</translation>
        </message>
        <message>
            <source>how often the operation is made</source>
            <translation>操作的执行次数</translation>
        </message>
        <message>
            <source>time that each rank computes before each operation</source>
            <translation>每次操作之前各进程的计算时间</translation>
        </message>
        <message>
            <source>pairs of ranks send a message back and forth</source>
            <translation>进程两两配对，来回发送一条消息</translation>
        </message>
        <message>
            <source>size of the message</source>
            <translation>消息的大小</translation>
        </message>
        <message>
            <source>number of ranks; those of the first half pair with the second</source>
            <translation>进程数；前一半与后一半配对</translation>
        </message>
        <message>
            <source>number of round trips</source>
            <translation>往返次数</translation>
        </message>
        <message>
            <source>ranks on a grid exchange halos with their neighbours and compute, step by step</source>
            <translation>网格上的进程逐步与邻居交换边界数据并计算</translation>
        </message>
        <message>
            <source>dimensions of the grid of ranks</source>
            <translation>进程网格的维数</translation>
        </message>
        <message>
            <source>number of time steps</source>
            <translation>时间步数</translation>
        </message>
        <message>
            <source>time that a rank computes in a step</source>
            <translation>每个进程每步的计算时间</translation>
        </message>
        <message>
            <source>size of the halo for one neighbour</source>
            <translation>发给一个邻居的边界数据大小</translation>
        </message>
        <message>
            <source>halos go one after the other, or all while the rank computes</source>
            <translation>边界数据逐个交换，或在计算的同时一起交换</translation>
        </message>
        <message>
            <source>the grid wraps around at its edges</source>
            <translation>网格在边缘处首尾相接</translation>
        </message>
        <message>
            <source>steps between all-reduces of one number; 0: none</source>
            <translation>每隔多少步对一个数做一次全归约；0：不做</translation>
        </message>
        <message>
            <source>share by which the middle rank computes longer; the others draw less</source>
            <translation>中间那个进程多算的比例；其余进程随机取更小的比例</translation>
        </message>
        <message>
            <source>steps between save points; 0: none</source>
            <translation>保存点之间的步数；0：不保存</translation>
        </message>
        <message>
            <source>sweeps from corner to corner of a grid of ranks, pipelined in blocks</source>
            <translation>在进程网格上从一角扫到对角的波前，分块流水</translation>
        </message>
        <message>
            <source>number of sweeps, there and back in turn</source>
            <translation>扫描次数，来回交替</translation>
        </message>
        <message>
            <source>blocks of a rank in a sweep</source>
            <translation>每次扫描中每个进程的块数</translation>
        </message>
        <message>
            <source>time that a rank computes for a block</source>
            <translation>每个进程计算一块的时间</translation>
        </message>
        <message>
            <source>size of the edge of a block</source>
            <translation>一块的边界数据大小</translation>
        </message>
        <message>
            <source>Items go to people in batches until their answers decide them; models go first</source>
            <translation>题目分批交给人来回答，直到回答足以下结论；模型先行</translation>
        </message>
        <message>
            <source>what decides that an item has answers enough</source>
            <translation>以什么判断一道题的回答已经足够</translation>
        </message>
        <message>
            <source>fixed: answers to each item; unset: 3, of a recorded set all</source>
            <translation>fixed：每道题的回答数；不设则为 3，对已记录的标注集为全部</translation>
        </message>
        <message>
            <source>first-to, trust: answers that must agree</source>
            <translation>first-to、trust：必须一致的回答数</translation>
        </message>
        <message>
            <source>lead: answers by which one class must be ahead of the next</source>
            <translation>lead：一个类别必须领先第二名的回答数</translation>
        </message>
        <message>
            <source>posterior: the probability that one class must reach</source>
            <translation>posterior：一个类别必须达到的概率</translation>
        </message>
        <message>
            <source>points: what one class must collect; a person's answer is 1</source>
            <translation>points：一个类别必须得到的分数；一个人的回答计 1 分</translation>
        </message>
        <message>
            <source>points: what the guess of a model counts</source>
            <translation>points：模型的猜测计多少分</translation>
        </message>
        <message>
            <source>trust: confirmed answers in a row from which one answer may be enough</source>
            <translation>trust：连续多少个回答得到印证后，一个回答就可能足够</translation>
        </message>
        <message>
            <source>answers after which asking stops; unset: no limit, with posterior 15</source>
            <translation>回答达到这个数目就停止提问；不设则不限，posterior 为 15</translation>
        </message>
        <message>
            <source>first: the first of the classes wins; another: one more answer; expert: one decides</source>
            <translation>first：排在最前的类别获胜；another：再要一个回答；expert：由专家裁定</translation>
        </message>
        <message>
            <source>how the final labels are made of all answers; policy: as each item was decided</source>
            <translation>如何由全部回答得出最终标注；policy：沿用每道题当时的结论</translation>
        </message>
        <message>
            <source>accuracy expected of a newcomer, weighing as two answers; unset: as the crowd's</source>
            <translation>对新人正确率的预期，权重相当于两个回答；不设则取众人的水平</translation>
        </message>
        <message>
            <source>confidence from which a guess is accepted as model-labelled; unset: 0.9, with points 1</source>
            <translation>置信度达到此值时接受猜测，记为模型标注；不设则为 0.9，points 为 1</translation>
        </message>
        <message>
            <source>the guess of a model counts as an answer to an item that goes to people</source>
            <translation>对交给人的题目，模型的猜测也算一个回答</translation>
        </message>
        <message>
            <source>which item a person gets next: fifo, uncertain, skill, or a Lua file</source>
            <translation>一个人接下来得到哪道题：fifo、uncertain、skill 或一个 Lua 文件</translation>
        </message>
        <message>
            <source>items of one lease</source>
            <translation>一个租约的题目数</translation>
        </message>
        <message>
            <source>time for a batch, after which its items are issued again</source>
            <translation>一批题目的时限，过后重新发放</translation>
        </message>
        <message>
            <source>time for one answer; unset: only the lease limits it</source>
            <translation>一个回答的时限；不设则只受租约限制</translation>
        </message>
        <message>
            <source>share of known items among a person's answers; unset: 0.1 if some people cheat and nobody is screened</source>
            <translation>质检题在一个人的回答中所占的比例；不设时，若有人作弊且没有入门测试则为 0.1</translation>
        </message>
        <message>
            <source>known items that a person answers before any other</source>
            <translation>一个人在其他题目之前先回答的质检题数</translation>
        </message>
        <message>
            <source>how many of the screening must be right; unset: 80 %</source>
            <translation>入门测试中必须答对的题数；不设则为 80%</translation>
        </message>
        <message>
            <source>a person who gets a smaller share of known items right is banned</source>
            <translation>质检题正确率低于此值的人会被封禁</translation>
        </message>
        <message>
            <source>known items that a person answers before a ban is possible</source>
            <translation>一个人至少回答这么多质检题后才可能被封禁</translation>
        </message>
        <message>
            <source>a banned person's answers are struck out, and others are asked</source>
            <translation>被封禁者的回答作废，并改问别人</translation>
        </message>
        <message>
            <source>paid for an answer that agrees with the decision</source>
            <translation>回答与结论一致时发放的奖金</translation>
        </message>
        <message>
            <source>of the platform, as a share of pay and bonus</source>
            <translation>平台费，按报酬和奖金的比例计</translation>
        </message>
        <message>
            <source>the most that is spent, with the fee; unset: no limit</source>
            <translation>含平台费在内的费用上限；不设则不限</translation>
        </message>
        <message>
            <source>of pay, bonus and budget</source>
            <translation>报酬、奖金和预算的货币</translation>
        </message>
        <message>
            <source>(answers + known answers) × pay × (1 + fee)</source>
            <translation>（回答数 + 质检题的回答数）× 报酬 ×（1 + 平台费率）</translation>
        </message>
        <message>
            <source>(right guesses + items left to people × their accuracy) / items</source>
            <translation>（模型标注正确的题数 + 交给人的题数 × 其正确率）/ 题数</translation>
        </message>
        <message>
            <source>answers × pay × (1 + fee)</source>
            <translation>回答数 × 报酬 ×（1 + 平台费率）</translation>
        </message>
        <message>
            <source>cost / items</source>
            <translation>费用 / 题数</translation>
        </message>
        <message>
            <source>answers / Σ pace of each person + wait for the last lease</source>
            <translation>回答数 / Σ 每个人的速度 + 等待最后一个租约的时间</translation>
        </message>
        <message>
            <source>guesses that reach the threshold</source>
            <translation>置信度达到阈值的模型标注</translation>
        </message>
        <message>
            <source>p, the mean over people and items</source>
            <translation>p，对所有人和题目取平均</translation>
        </message>
        <message>
            <source>a fixed number</source>
            <translation>固定的数目</translation>
        </message>
        <message>
            <source>E[answers until a quorum agrees]</source>
            <translation>E[达到所需票数时的回答数]</translation>
        </message>
        <message>
            <source>E[answers until one class has the points]</source>
            <translation>E[某一类别得够分数时的回答数]</translation>
        </message>
        <message>
            <source>E[answers until one class leads]</source>
            <translation>E[某一类别领先时的回答数]</translation>
        </message>
        <message>
            <source>E[answers until the posterior is reached]</source>
            <translation>E[达到所需后验概率时的回答数]</translation>
        </message>
        <message>
            <source>P(the majority is right)</source>
            <translation>P(多数人答对)</translation>
        </message>
        <message>
            <source>P(the truth gains the lead first)</source>
            <translation>P(正确类别最先领先)</translation>
        </message>
        <message>
            <source>P(the truth has the points first)</source>
            <translation>P(正确类别最先得够分数)</translation>
        </message>
        <message>
            <source>P(the truth reaches the posterior first)</source>
            <translation>P(正确类别最先达到所需后验概率)</translation>
        </message>
        <message>
            <source>P(the truth reaches the quorum first)</source>
            <translation>P(正确类别最先达到所需票数)</translation>
        </message>
        <message>
            <source>trusted + checked × E[answers until a quorum agrees]</source>
            <translation>受信任的比例 + 被核对的比例 × E[达到所需票数时的回答数]</translation>
        </message>
        <message>
            <source>trusted × p + checked × P(quorum)</source>
            <translation>受信任的比例 × p + 被核对的比例 × P(正确类别最先达到所需票数)</translation>
        </message>
        <message>
            <source>in the formula nobody tires</source>
            <translation>公式中没有人会疲劳</translation>
        </message>
        <message>
            <source>people differ, and the formula gives everybody the mean accuracy</source>
            <translation>各人水平不同，而公式让每个人都取平均正确率</translation>
        </message>
        <message>
            <source>recorded answers are neither alike nor independent</source>
            <translation>记录下来的回答既不同分布，也不相互独立</translation>
        </message>
        <message>
            <source>the budget ends the run earlier</source>
            <translation>预算用完，运行会提前结束</translation>
        </message>
        <message>
            <source>the formula counts all votes alike</source>
            <translation>公式中每一票的权重相同</translation>
        </message>
        <message>
            <source>the formula does not know the script</source>
            <translation>公式不考虑脚本</translation>
        </message>
        <message>
            <source>the formula knows the mean accuracy, while the run learns each person's</source>
            <translation>公式已知平均正确率，而运行时要逐步估计每个人的正确率</translation>
        </message>
        <message>
            <source>the formula leaves out that further answers wait for earlier ones</source>
            <translation>公式没有考虑追加的回答要等先前的回答</translation>
        </message>
        <message>
            <source>the formula leaves out those who deserve a ban, with their cost, and bans nobody else</source>
            <translation>公式不计理应被封禁的人及其费用，也不封禁其他人</translation>
        </message>
        <message>
            <source>the formula leaves you out</source>
            <translation>公式不包括你</translation>
        </message>
        <message>
            <source>the formula pays a bonus for every right answer</source>
            <translation>公式为每个正确的回答发放奖金</translation>
        </message>
        <message>
            <source>the formula spreads mistakes evenly over the classes</source>
            <translation>公式假定错误均匀分布在各个类别上</translation>
        </message>
        <message>
            <source>the formula takes an answer as confirmed if it is right</source>
            <translation>公式把正确的回答都视为得到了印证</translation>
        </message>
        <message>
            <source>the formula takes hours as their share of the week</source>
            <translation>公式按工作时间占一周的比例折算</translation>
        </message>
        <message>
            <source>Let a lease run out after 3 min</source>
            <translation>让租约在 3 min 后到期</translation>
        </message>
        <message>
            <source>Lease one item at a time, for 2 min</source>
            <translation>每次只领取一道题，租约为 2 min</translation>
        </message>
        <message>
            <source>%1 node is a person</source>
            <translation>%1 个节点是人</translation>
        </message>
        <message>
            <source>%1 nodes are people</source>
            <translation>%1 个节点是人</translation>
        </message>
        <message>
            <source>memory, accelerators, storage, groups, labels, people, profiles</source>
            <translation>内存、加速器、存储、分组、标签、人、随时间变化的配置</translation>
        </message>
        <message>
            <source>real handwritten digits, which a network reads before people do</source>
            <translation>真实的手写数字，先由网络识别，再交给人</translation>
        </message>
        <message>
            <source>digits to label; beyond 1,797 less `learned` the pictures come again</source>
            <translation>待标注的数字个数；超过 1,797 减去 `learned` 之后，图像会重复出现</translation>
        </message>
        <message>
            <source>other digits that the network has learned from</source>
            <translation>网络学习过的其他数字的个数</translation>
        </message>
        <message>
            <source>factor of the odds that a person does not know an item; at 1 people have their stated accuracy</source>
            <translation>人不会做某个条目的几率的倍数；为 1 时，人的正确率即其设定值</translation>
        </message>
        <message>
            <source>deviation of the hardness's logarithm; a digit that looks like another one is assumed to be harder</source>
            <translation>难度对数的标准差；假定与其他数字相像的数字更难</translation>
        </message>
        <message>
            <source>factor of the time that a person takes for an answer</source>
            <translation>人作答所需时间的倍数</translation>
        </message>
        <message>
            <source>the network then learns from people's labels, and is tested again</source>
            <translation>随后网络用人的标注再学习，并再次测试</translation>
        </message>
        <message>
            <source>items for people to label, perhaps after a model has</source>
            <translation>交给人标注的条目，可先由模型标注</translation>
        </message>
        <message>
            <source>items to label; empty = 200</source>
            <translation>待标注的条目数；留空为 200</translation>
        </message>
        <message>
            <source>labels to choose from; empty = 2, or one for each share</source>
            <translation>可选的类别数；留空为 2，或与占比的个数相同</translation>
        </message>
        <message>
            <source>how common each class is, such as 0.9 0.1; empty = all alike</source>
            <translation>各类别的占比，如 0.9 0.1；留空则各类相同</translation>
        </message>
        <message>
            <source>deviation of the hardness's logarithm from item to item</source>
            <translation>各条目难度对数的标准差</translation>
        </message>
        <message>
            <source>deviation of the length's logarithm from item to item</source>
            <translation>各条目长度对数的标准差</translation>
        </message>
        <message>
            <source>simulated models that see each item first; empty = one if its accuracy is given</source>
            <translation>先看每个条目的仿真模型个数；留空时，若给出正确率则为一个</translation>
        </message>
        <message>
            <source>how often a model is right; its confidence is calibrated; empty = 0.85</source>
            <translation>模型的正确率；其置信度已校准；留空为 0.85</translation>
        </message>
        <message>
            <source>in place of an accuracy: so many models are right on every item, and no two others agree</source>
            <translation>代替正确率：每个条目恰有这么多模型答对，其余模型的答案互不相同</translation>
        </message>
        <message>
            <source>work of a model for one item</source>
            <translation>模型处理一个条目的计算量</translation>
        </message>
        <message>
            <source>right four times in five</source>
            <translation>五次中答对四次</translation>
        </message>
        <message>
            <source>seldom wrong, and paid five times as much</source>
            <translation>很少出错，报酬是普通人的五倍</translation>
        </message>
        <message>
            <source>quick, and right two times in three</source>
            <translation>答得快，三次中答对两次</translation>
        </message>
        <message>
            <source>answers quickly without looking at the item</source>
            <translation>不看题目就很快作答</translation>
        </message>
        <message>
            <source>gives wrong answers on purpose</source>
            <translation>故意答错</translation>
        </message>
        <message>
            <source>whoever sits at the keyboard; the answers are recorded in the scenario</source>
            <translation>坐在键盘前的人；其回答记录在场景中</translation>
        </message>
        <message>
            <source>chance of a right answer to an item of difficulty 0</source>
            <translation>难度为 0 的题目答对的概率</translation>
        </message>
        <message>
            <source>accuracy on items of the first class</source>
            <translation>第一个类别的题目上的正确率</translation>
        </message>
        <message>
            <source>accuracy on items of all classes but the first</source>
            <translation>其余各类别的题目上的正确率</translation>
        </message>
        <message>
            <source>chance of naming the favourite class whatever the item is</source>
            <translation>不论题目如何都回答偏好类别的概率</translation>
        </message>
        <message>
            <source>the favourite class, counted from 0</source>
            <translation>偏好类别，从 0 起计</translation>
        </message>
        <message>
            <source>median time of the first answer, s</source>
            <translation>第一次回答用时的中位数，s</translation>
        </message>
        <message>
            <source>standard deviation of the logarithm of an answer's time</source>
            <translation>回答用时的对数的标准差</translation>
        </message>
        <message>
            <source>b: the nth answer takes n^-b of the time of the first</source>
            <translation>b：第 n 次回答的用时是第一次的 n^-b 倍</translation>
        </message>
        <message>
            <source>work without a break before tiring begins, s</source>
            <translation>连续工作多久后开始疲劳，s</translation>
        </message>
        <message>
            <source>accuracy lost with every 10 answers when tired</source>
            <translation>疲劳时每回答 10 题损失的正确率</translation>
        </message>
        <message>
            <source>the most accuracy that is lost by tiring</source>
            <translation>疲劳最多损失的正确率</translation>
        </message>
        <message>
            <source>chance of walking away from an item</source>
            <translation>中途放弃一道题的概率</translation>
        </message>
        <message>
            <source>pay for an answer, without the platform's fee</source>
            <translation>每次回答的报酬，不含平台费用</translation>
        </message>
        <message>
            <source>hours of work, such as 9:00-17:00 or 8-12;13-17; empty = all day</source>
            <translation>工作时段，如 9:00-17:00 或 8-12;13-17；留空 = 全天</translation>
        </message>
        <message>
            <source>days of work, such as Mon-Fri or Sat;Sun; empty = every day</source>
            <translation>工作日，如 Mon-Fri 或 Sat;Sun；留空 = 每天</translation>
        </message>
        <message>
            <source>visits a day, at random times; 0 = there throughout the hours</source>
            <translation>每天随机到访的次数；0 = 工作时段内一直在线</translation>
        </message>
        <message>
            <source>median length of a visit, s</source>
            <translation>每次到访时长的中位数，s</translation>
        </message>
        <message>
            <source>standard deviation of the logarithm of a visit's length</source>
            <translation>到访时长的对数的标准差</translation>
        </message>
        <message>
            <source>share by which visits are more frequent at the peak, and rarer 12 hours later</source>
            <translation>到访频率在高峰时增加、12 小时后减少的比例</translation>
        </message>
        <message>
            <source>time of day with the most visits</source>
            <translation>一天中到访最多的时刻</translation>
        </message>
        <message>
            <source>people; a label set brings its own workers unless this or a skill is given</source>
            <translation>人数；未给出人数或水平时，标注集使用其自带的标注者</translation>
        </message>
        <message>
            <source>makes all people normal ones of this accuracy, who neither learn, tire nor walk away</source>
            <translation>让所有人都成为具有此正确率的普通人，不学习、不疲劳、不放弃</translation>
        </message>
        <message>
            <source>standard deviation of the log-odds of accuracy between people of one kind</source>
            <translation>同类人之间正确率的对数几率的标准差</translation>
        </message>
        <message>
            <source>standard deviation of the logarithms of time, learning and tiring between people; 0.3 in the mix</source>
            <translation>各人之间用时、学习和疲劳的对数的标准差；混合人群中为 0.3</translation>
        </message>
        <message>
            <source>share of experts; 10% in the mix</source>
            <translation>专家的比例；混合人群中为 10%</translation>
        </message>
        <message>
            <source>share of sloppy people; 20% in the mix</source>
            <translation>粗心者的比例；混合人群中为 20%</translation>
        </message>
        <message>
            <source>share of spammers; 9% in the mix</source>
            <translation>乱答者的比例；混合人群中为 9%</translation>
        </message>
        <message>
            <source>share of adversaries; 1% in the mix</source>
            <translation>捣乱者的比例；混合人群中为 1%</translation>
        </message>
        <message>
            <source>accuracy of an expert; 0.95 unless given</source>
            <translation>专家的正确率；未给出时为 0.95</translation>
        </message>
        <message>
            <source>pay for an expert's answer; five times the pay unless given</source>
            <translation>专家每次回答的报酬；未给出时为普通报酬的五倍</translation>
        </message>
        <message>
            <source>chance that a spammer names the favourite class and not any</source>
            <translation>乱答者回答偏好类别而非任意类别的概率</translation>
        </message>
        <message>
            <source>median time of a spammer's answer, s; half the time unless given</source>
            <translation>乱答者回答用时的中位数，s；未给出时为普通用时的一半</translation>
        </message>
        <message>
            <source>adds the person at the keyboard</source>
            <translation>加入坐在键盘前的人</translation>
        </message>
        <message>
            <source>equal parts of the day, from midnight; people take one each in turn</source>
            <translation>从午夜起把一天等分成的班次数；各人依次各值一班</translation>
        </message>
        <message>
            <source>visits an hour of all people together, in place of visits</source>
            <translation>所有人每小时到访的总次数，用来代替 visits</translation>
        </message>
        <message>
            <source>people who label items, and one machine for models; without an accuracy, a mix of all kinds</source>
            <translation>做标注的人，以及一台运行模型的机器；未给出正确率时为各类人的混合</translation>
        </message>
        <message>
            <source>speed of one core of the machine, flop/s</source>
            <translation>机器单个核心的速度，flop/s</translation>
        </message>
        <message>
            <source>cores of the machine</source>
            <translation>机器的核心数</translation>
        </message>
        <message>
            <source>memory of the machine, B; 0 = unlimited</source>
            <translation>机器的内存，B；0 = 不限</translation>
        </message>
        <message>
            <source>Published runs of dense models took %1 to %2 times as long as predicted, which gives the range.</source>
            <translation>已发表的稠密模型的训练运行耗时为预测值的 %1 到 %2 倍，范围由此得出。</translation>
        </message>
        <message>
            <source>Published runs under FSDP took %1 to %2 times as long as predicted, which gives the range.</source>
            <translation>已发表的使用 FSDP 的训练运行耗时为预测值的 %1 到 %2 倍，范围由此得出。</translation>
        </message>
        <message>
            <source>Published runs with long sequences took %1 to %2 times as long as predicted, which gives the range.</source>
            <translation>已发表的长序列的训练运行耗时为预测值的 %1 到 %2 倍，范围由此得出。</translation>
        </message>
        <message>
            <source>Published runs of models with experts took %1 to %2 times as long as predicted, which gives the range.</source>
            <translation>已发表的混合专家模型的训练运行耗时为预测值的 %1 到 %2 倍，范围由此得出。</translation>
        </message>
        <message>
            <source>Published runs that were predicted from one on another number of GPUs took %1 to %2 times as long as predicted, which gives the range.</source>
            <translation>已发表的（由另一 GPU 数量下的一次运行预测）训练运行耗时为预测值的 %1 到 %2 倍，范围由此得出。</translation>
        </message>
        <message>
            <source>Backtest: on %1 such runs that the formulas were not fitted to, the median error is %2 %.</source>
            <translation>回测：在未参与拟合的 %1 次此类运行上，误差中位数为 %2%。</translation>
        </message>
        <message>
            <source>Assumed: your software is as well tuned as theirs. One measured step time replaces that.</source>
            <translation>假设：你的软件调优得与它们一样好。给出一个实测的单步时间即可取代这一假设。</translation>
        </message>
        <message>
            <source>Assumed: all experts get equally many tokens.</source>
            <translation>假设：所有专家分到的词元一样多。</translation>
        </message>
        <message>
            <source>the GPU has a speed of its own, and takes these values from the %1</source>
            <translation>该 GPU 有自己的算力，下列数值取自 %1</translation>
        </message>
        <message>
            <source>sequences of %1 tokens are assumed; %2 sets another length</source>
            <translation>假设序列长 %1 个词元；可用 %2 另设长度</translation>
        </message>
        <message>
            <source>what %1 describes is left out of the model</source>
            <translation>%1 所描述的部分未计入模型</translation>
        </message>
        <message>
            <source>layers of other kinds, such as linear attention, count as full attention</source>
            <translation>其他类别的层（如线性注意力）按完整注意力计</translation>
        </message>
        <message>
            <source>numbers of a query or key in one head; empty = width / heads</source>
            <translation>每个头中查询或键的维数；留空为 width / heads</translation>
        </message>
        <message>
            <source>numbers of a value in one head; empty = headWidth</source>
            <translation>每个头中值的维数；留空为 headWidth</translation>
        </message>
        <message>
            <source>latent attention: numbers through which the queries of a token pass</source>
            <translation>潜在注意力：每个词元的查询所经过的维数</translation>
        </message>
        <message>
            <source>latent attention: numbers through which its keys and values pass</source>
            <translation>潜在注意力：其键和值所经过的维数</translation>
        </message>
        <message>
            <source>further experts that every token goes to</source>
            <translation>每个词元都经过的共享专家数</translation>
        </message>
        <message>
            <source>layers that have one feed-forward block in place of experts</source>
            <translation>只有一个前馈块而没有专家的层数</translation>
        </message>
        <message>
            <source>inner width of the block of such a layer</source>
            <translation>这类层中前馈块的内部宽度</translation>
        </message>
        <message>
            <source>tokens that a layer with a sliding window attends to</source>
            <translation>滑动窗口层所关注的词元数</translation>
        </message>
        <message>
            <source>layers with a sliding window; empty = all, if there is a window</source>
            <translation>使用滑动窗口的层数；留空且有窗口时为全部</translation>
        </message>
        <message>
            <source>in place of a shape: the path of a model's config.json, as Hugging Face has it</source>
            <translation>代替形状：模型的 config.json 的路径，格式同 Hugging Face</translation>
        </message>
        <message>
            <source>share of the peak that fused attention reaches; empty = the GPU's</source>
            <translation>融合注意力达到峰值的比例；留空取 GPU 的值</translation>
        </message>
        <message>
            <source>of a log: the input is so many times as large</source>
            <translation>对日志：输入为原来的多少倍</translation>
        </message>
        <message>
            <source>of a log: with auto, a stage that had a task for each core or executor follows the cluster</source>
            <translation>对日志：取 auto 时，每个核或执行器各有一个任务的阶段随集群规模变化</translation>
        </message>
        <message>
            <source>of a log: tasks that shuffle slow down with the number that run at once, to this power</source>
            <translation>对日志：做混洗的任务随同时运行的任务数按此幂次变慢</translation>
        </message>
        <message>
            <source>Recorded: %1 (executors: %2, cores in all: %3).</source>
            <translation>记录值：%1（执行器 %2 个，共 %3 核）。</translation>
        </message>
        <message>
            <source>Backtest: where %1 jobs were recorded on several sizes, the real time lay within a factor of %2 of the prediction in %3 of %4 cases. The model's constants were chosen on those jobs.</source>
            <translation>回测：对 %1 个在多种规模下都有记录的作业，每 %4 例中有 %3 例的实际时间与预测相差不超过 %2 倍。模型的常数是根据这些作业选定的。</translation>
        </message>
        <message>
            <source>Assumed: each node is one executor (cores: %1) for the whole run.</source>
            <translation>假设：整个运行期间每个节点就是一个执行器（%1 核）。</translation>
        </message>
        <message>
            <source>Assumed: the cached data fits in memory. The log does not tell its size or the executors' memory.</source>
            <translation>假设：缓存的数据放得进内存。日志没有给出其大小或执行器的内存。</translation>
        </message>
        <message>
            <source>The cache of %1 fits from %2 executors on, with %3 of storage memory each. With fewer, the job is much slower.</source>
            <translation>%1 的缓存至少需要 %2 个执行器（每个有 %3 存储内存）才放得下。再少，作业就会慢很多。</translation>
        </message>
        <message>
            <source>The cache of %1 fits from %2 executors on, with %3 of storage memory each. Here %4 % of it is missed in every pass.</source>
            <translation>%1 的缓存至少需要 %2 个执行器（每个有 %3 存储内存）才放得下。这里每一遍都有 %4% 未命中。</translation>
        </message>
        <message>
            <source>Assumed: the partitions follow the size of the cluster (stages: %1). %2 keeps their number.</source>
            <translation>假设：分区数随集群规模变化（%1 个阶段）。用 %2 可保持分区数不变。</translation>
        </message>
        <message>
            <source>Assumed: tasks that shuffle slow down with the number that run at once, to the power %1 (%2).</source>
            <translation>假设：做混洗的任务随同时运行的任务数按 %1 次幂变慢（%2）。</translation>
        </message>
        <message>
            <source>Assumed: work and shuffles grow in proportion to the input, and nothing spills.</source>
            <translation>假设：计算量和混洗与输入成正比，且不发生溢写。</translation>
        </message>
        <message>
            <source>the first job has a reservation; without it, any job that fits may pass</source>
            <translation>队首作业有预留；否则任何放得下的作业都可以先行</translation>
        </message>
        <message>
            <source>Recorded on today's cluster: a mean wait of %1, and %2 at the 95th percentile.</source>
            <translation>现有集群上的记录：平均等待 %1，第 95 百分位 %2。</translation>
        </message>
        <message>
            <source>Backtest: learnt from the first half of the log, the model predicts for the second half a mean wait of %1 (recorded: %2) and a 95th percentile of %3 (recorded: %4).</source>
            <translation>回测：只用日志的前一半学习，模型预测后一半的平均等待为 %1（记录值 %2），第 95 百分位为 %3（记录值 %4）。</translation>
        </message>
        <message>
            <source>Backtest: with nothing learnt, the simulation gives %1 of the %2 recorded starts.</source>
            <translation>回测：不做任何学习，仿真就复现了 %2 个记录的开始时间中的 %1 个。</translation>
        </message>
        <message>
            <source>Learnt from the log: %1 % of the nodes are usable, and so of any that are added.</source>
            <translation>从日志学得：%1% 的节点可用，新增的节点也按此比例计。</translation>
        </message>
        <message>
            <source>Learnt from the log: limits on what runs at once (users: %1, queues: %2). More nodes do not raise them.</source>
            <translation>从日志学得：同时运行量的上限（%1 个用户，%2 个队列）。增加节点不会提高这些上限。</translation>
        </message>
        <message>
            <source>Learnt from the log: the policy %1.</source>
            <translation>从日志学得：调度策略 %1。</translation>
        </message>
        <message>
            <source>The simulation explains %1 % of the recorded wait. The range allows for the rest to stay, or to change in proportion.</source>
            <translation>仿真能解释记录中 %1% 的等待。范围同时考虑了其余部分不变和按比例变化两种情形。</translation>
        </message>
        <message>
            <source>The log was recorded on a larger cluster or at another speed, so its waits cannot confirm this answer.</source>
            <translation>日志记录自更大的集群或另一种速度，其中的等待无法印证这个答案。</translation>
        </message>
        <message>
            <source>Assumed: the same jobs come, whatever their waits.</source>
            <translation>假设：无论等待多久，到来的都是同样的作业。</translation>
        </message>
        <message>
            <source>Nothing can be promised: the log records %1 for %2, and the simulation explains only %3 of that.</source>
            <translation>无法给出保证：日志中 %2 为 %1，而仿真只能解释其中的 %3。</translation>
        </message>
        <message>
            <source>With the model's error, the time lies between %1 and %2.</source>
            <translation>计入模型误差，用时在 %1 到 %2 之间。</translation>
        </message>
        <message>
            <source>With the model's error, %1 lies between %2 and %3.</source>
            <translation>计入模型误差，%1 在 %2 到 %3 之间。</translation>
        </message>
        <message>
            <source>The goal takes at least %1 nodes, and no size that was tried is safe.</source>
            <translation>达到目标至少需要 %1 个节点，试过的规模中没有一个是稳妥的。</translation>
        </message>
        <message>
            <source>The goal takes %1 to %2 nodes.</source>
            <translation>达到目标需要 %1 到 %2 个节点。</translation>
        </message>
        <message>
            <source>Add %1 like %2 (cores: %3).</source>
            <translation>增加 %1 个与 %2 相同的节点（%3 核）。</translation>
        </message>
        <message>
            <source>Add %1 like %2 (cores: %3, GPUs: %4).</source>
            <translation>增加 %1 个与 %2 相同的节点（%3 核，%4 个 GPU）。</translation>
        </message>
        <message>
            <source>the %1 jobs that it has not seen waited %2 on average; it predicts %3, and the plain simulation %4</source>
            <translation>它未见过的 %1 个作业平均等待 %2；它预测 %3，单纯仿真则为 %4</translation>
        </message>
        <message>
            <source>GPU time of work that finished / (GPUs x makespan)</source>
            <translation>已完成工作的 GPU 时间 /（GPU 数 × 总完工时间）</translation>
        </message>
        <message>
            <source>batch: Kubernetes; pods that fit start by priority, on the node with the best score</source>
            <translation>批处理：Kubernetes；放得下的 Pod 按优先级启动，放到得分最高的节点上</translation>
        </message>
        <message>
            <source>spread the pods over the nodes, or pack them</source>
            <translation>把 Pod 分散到各节点，或集中放置</translation>
        </message>
        <message>
            <source>the first job that fits, by priority; the node with kube-scheduler's best score</source>
            <translation>按优先级第一个放得下的作业；kube-scheduler 得分最高的节点</translation>
        </message>
        <message>
            <source>Add %1 like %2 (cores: %3, partition: %4).</source>
            <translation>增加 %1 个与 %2 相同的节点（%3 核，分区 %4）。</translation>
        </message>
        <message>
            <source>Add %1 like %2 (cores: %3, GPUs: %4, partition: %5).</source>
            <translation>增加 %1 个与 %2 相同的节点（%3 核，%4 个 GPU，分区 %5）。</translation>
        </message>
        <message>
            <source>Learnt from the log: cores are given out again %1 after a job has ended.</source>
            <translation>从日志中学到：作业结束 %1 后，它的核才会再次分配。</translation>
        </message>
        <message>
            <source>Backtest on this job (executors: %1): the first log predicts %2, and %3 were recorded. Sizes near it are corrected by that.</source>
            <translation>对本作业的回测（%1 个执行器）：第一份日志预测 %2，记录为 %3。相近的规模据此修正。</translation>
        </message>
        <message>
            <source>Assumed: all logs are of the same job on the same data.</source>
            <translation>假设：所有日志都来自同一作业和同一份数据。</translation>
        </message>
        <message>
            <source>Add %1 of the instance type %2.</source>
            <translation>增加 %1 个 %2 型实例。</translation>
        </message>
        <message>
            <source>no key states the width of the feed-forward block; four times the model's is assumed</source>
            <translation>没有任何键给出前馈块的宽度；按模型宽度的四倍计</translation>
        </message>
        <message>
            <source>Assumed: the log was recorded on these %1 nodes.</source>
            <translation>假设：日志是在这 %1 个节点上记录的。</translation>
        </message>
        <message>
            <source>The answer is the cluster of the log, on which it is replayed. Only the others are predictions.</source>
            <translation>答案就是日志所在的集群，结果来自回放。只有其他规模才是预测。</translation>
        </message>
        <message>
            <source>No size that was tried is safe.</source>
            <translation>试过的规模都没有把握。</translation>
        </message>
        <message>
            <source>The goal takes at most %1 nodes.</source>
            <translation>达到目标最多需要 %1 个节点。</translation>
        </message>
        <message>
            <source>%1 nodes of the log</source>
            <translation>日志中的 %1 个节点</translation>
        </message>
        <message>
            <source>no key names the activation function; the feed-forward block is taken to have no gate</source>
            <translation>没有任何键给出激活函数；前馈块按没有门控计</translation>
        </message>
    </context>
    <context>
        <name>stage</name>
        <message>
            <source>superstep %1</source>
            <translation>超步 %1</translation>
        </message>
        <message>
            <source>stage %1</source>
            <translation>阶段 %1</translation>
        </message>
    </context>
</TS>
