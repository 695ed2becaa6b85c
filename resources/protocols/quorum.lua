-- A key-value store without a leader. A value is read from r random replicas and written to w.
-- If r + w > n, the two quorums overlap and the store is linearizable. Otherwise a read can be stale.
--
-- bug=no-overlap     The read quorum is one too small: r + w = n.
-- bug=no-write-back  A read returns a value that is still being written, and a later read may miss it.

local function quorum_sizes()
  local function size(given) return given > 0 and given or #nodes // 2 + 1 end
  local r, w = size(params.r), size(params.w)
  if params.bug == "no-overlap" then r = math.max(#nodes - w, 1) end
  return r, w
end

-- The chance that all r replicas are among the n - w that the last write left out.
local function expected_stale_reads()
  local r, w = quorum_sizes()
  local chance = 1
  for i = 0, math.min(r, #nodes) - 1 do chance = chance * math.max(#nodes - w - i, 0) / (#nodes - i) end
  return chance
end

program {
  description = "Reads and writes go to quorums of replicas, which must overlap.",
  reference = "Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, 1995",
  nodes = 3,
  workload = "lin-kv[count=30,rate=15,keys=1,cas=0,timeout=1s]",
  faults = {"crash", "partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "r", default = 0, min = 0, help = "the size of a read quorum; 0 is a majority"},
    {name = "w", default = 0, min = 0, help = "the size of a write quorum; 0 is a majority"},
    {name = "timeout", default = 0.2, unit = "s", min = 0.001, help = "how long a node waits for a reply"},
    {name = "bug", default = "none", choices = {"none", "no-overlap", "no-write-back"}, help = "the bug to plant"},
  },
  pictures = {{name = "replicas", as = "list"}, {name = "write quorum", as = "set"}, {name = "read quorum", as = "set"}},
  metrics = {
    {name = "stale_reads", better = "less", of = "mean", unit = "%", -- the clients measure this
     formula = "C(n - w, r) / C(n, r)", expect = expected_stale_reads,
     source = "Bailis et al., Probabilistically Bounded Staleness for Practical Partial Quorums, 2012"},
  },
}

local r, w = quorum_sizes()
local unwritten = {version = 0, writer = ""}

local function newer(a, b)
  return a.version > b.version or (a.version == b.version and a.writer > b.writer)
end

function start()
  assert(r <= #nodes and w <= #nodes, "a quorum cannot be larger than the number of nodes")
end

-- The replica

function on.get(msg)
  reply(msg, {entry = disk.read("key " .. msg.key, unwritten)})
end

function on.put(msg)
  local key = "key " .. msg.key
  if newer(msg.entry, disk.read(key, unwritten)) then
    disk.write(key, msg.entry)
    show(key, msg.entry)
    draw("replicas", msg.entry.value, key)
  end
  reply(msg, {})
end

-- The coordinator, which is the node that the client asks

-- Collects the answers of `size` random replicas. One that is silent goes to the back of the queue.
-- Those that have answered are drawn as `picture`, if there is one.
local function ask_quorum(size, picture, request, done)
  local queue, answers, members = {}, {}, {}
  for i, node in ipairs(nodes) do table.insert(queue, math.random(i), node) end
  local function ask_next()
    local node = table.remove(queue, 1)
    rpc(node, request, function(answer)
      if not answer then
        table.insert(queue, node)
        return ask_next()
      end
      table.insert(answers, answer)
      members[#answers] = node
      if picture then draw(picture, members) end
      if #answers == size then done(answers) end
    end, params.timeout)
  end
  for _ = 1, size do ask_next() end
end

local function get_newest(key, picture, done)
  ask_quorum(r, picture, {type = "get", key = key}, function(answers)
    local newest = unwritten
    for _, answer in ipairs(answers) do
      if newer(answer.entry, newest) then newest = answer.entry end
    end
    done(newest)
  end)
end

function on.write(msg)
  draw("read quorum", nil)
  get_newest(msg.key, nil, function(newest)
    -- Overlapping quorums need no clock. It orders the writes that smaller quorums hide from each other.
    local version = math.max(newest.version, disk.read("last version", 0), math.floor(1000 * now())) + 1
    disk.write("last version", version)
    local entry = {version = version, writer = me, value = msg.value}
    ask_quorum(w, "write quorum", {type = "put", key = msg.key, entry = entry}, function() reply(msg, {}) end)
  end)
end

function on.read(msg)
  get_newest(msg.key, "read quorum", function(newest)
    local function answer() reply(msg, {value = newest.value}) end
    -- Without overlap, writing the value back would guarantee nothing.
    if r + w <= #nodes or params.bug == "no-write-back" then return answer() end
    ask_quorum(w, "write quorum", {type = "put", key = msg.key, entry = newest}, answer)
  end)
end

function on.cas(msg)
  reply(msg, {type = "error", code = 10, text = "compare-and-set needs consensus"})
end
