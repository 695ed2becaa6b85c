-- A key-value store. The primary answers once all backups have its state. The first node is the view
-- server: it listens to heartbeats and numbers the views, which list the primary and then the backups.
-- Backups ignore the primary of an old view, so a wrong suspicion does no harm.
--
-- bug=early-reply  The primary answers before the backups have the write, which a failover then loses.
-- bug=local-reads  The primary answers reads alone, although it may have been replaced.
program {
  description = "A primary copies its state to backups, one of which takes over when it fails.",
  reference = "Alsberg and Day, A Principle for Resilient Sharing of Distributed Resources, 1976",
  nodes = 3,
  workload = "lin-kv[count=30,rate=15,keys=1,timeout=500ms]",
  faults = {"crash", "partition", "loss", "delay", "reorder", "pause"}, -- rpc.lua shows what duplicates need
  params = {
    {name = "heartbeat", default = 0.1, unit = "s", min = 0.001, help = "the time between heartbeats"},
    {name = "timeout", default = 0.25, unit = "s", min = 0.001, help = "the silence after which a node is suspected"},
    {name = "bug", default = "none", choices = {"none", "early-reply", "local-reads"}, help = "the bug to plant"},
  },
  pictures = {{name = "data", as = "list"}, {name = "view members", as = "set"}},
  metrics = {
    {name = "failovers", better = "less"},
    {name = "replications", better = "neither"},
    {name = "messages_per_replication", of = "messages", types = {"replicate", "replicate_ok"}, per = "replications",
     formula = "2 (n - 2)", expect = function() return 2 * math.max(#nodes - 2, 0) end},
  },
}

local view_server = nodes[1]
local replicas = table.move(nodes, math.min(2, #nodes), #nodes, 1, {})
local view, store
local synced = 1 -- the last view whose backups are known to have the primary's state

local function adopt(new)
  if view and new.number <= view.number then return end
  view = new
  disk.write("view", view)
  show("view", view)
  draw("view members", view.members)
  local name = me == view_server and "view server" or "spare"
  for i, node in ipairs(view.members) do
    if node == me then name = i == 1 and "primary" or "backup" end
  end
  role(name)
end

-- The replicas

local function save()
  disk.write("store", store)
  show("data", store.data)
end

-- Sends the whole store, where a real system would send a log of changes.
local function replicate(done)
  store.view, store.version = view.number, store.version + 1
  save()
  measure("replications")
  local missing = #view.members - 1
  if missing == 0 then done() end
  for i = 2, #view.members do
    rpc(view.members[i], {type = "replicate", view = view, store = store}, function()
      missing = missing - 1
      if missing == 0 then done() end
    end)
  end
end

function on.replicate(msg)
  if msg.view.number < view.number then return end
  adopt(msg.view)
  if msg.store.view > store.view or msg.store.version > store.version then
    store = msg.store
    save()
  end
  reply(msg, {})
end

local function execute(msg)
  local key = tostring(msg.key)
  local value = store.data[key]
  if msg.type ~= "write" and value == nil then return {type = "error", code = 20, text = "no such key"} end
  if msg.type == "read" then return {value = value} end
  if msg.type == "cas" and value ~= msg.from then return {type = "error", code = 22, text = "the value differs"} end
  store.data[key] = msg.value or msg.to
  return {}
end

local function serve(msg)
  if me == view.members[1] then
    local result = execute(msg)
    if params.bug == "local-reads" and msg.type == "read" then return reply(msg, result) end
    local early = params.bug == "early-reply" and msg.type == "write"
    if early then reply(msg, result) end
    replicate(function()
      if not early then reply(msg, result) end
    end)
  elseif msg.forwarded then
    reply(msg, {type = "error", code = 11, text = "not the primary"})
  else
    msg.forwarded = true
    rpc(view.members[1], msg, function(result) reply(msg, result) end)
  end
end
on.read, on.write, on.cas = serve, serve, serve

function on.view(msg)
  adopt(msg.view)
  local number = view.number
  if me == view.members[1] and synced < number then
    replicate(function() synced = math.max(synced, number) end)
  end
end

-- The view server

local heard = {} -- when each replica's last heartbeat arrived

-- Returns the live replicas, with the members of the current view first.
local function live_replicas()
  local live, listed = {}, {}
  for _, group in ipairs({view.members, replicas}) do
    for _, node in ipairs(group) do
      if not listed[node] and now() - heard[node] <= params.timeout then table.insert(live, node) end
      listed[node] = true
    end
    if #live == 0 then break end -- only a member has the data
  end
  return live
end

function on.heartbeat(msg)
  heard[msg.src], synced = now(), math.max(synced, msg.synced)
  local live = live_replicas()
  local changed = #live > 0 and table.concat(live, " ") ~= table.concat(view.members, " ")
  local failover = live[1] ~= view.members[1]
  if changed and (not failover or synced == view.number) then
    if failover then measure("failovers") end
    adopt({number = view.number + 1, members = live})
  end
  send(msg.src, {type = "view", view = view})
end

function start()
  store = disk.read("store", {view = 1, version = 0, data = {}})
  adopt(disk.read("view", {number = 1, members = replicas}))
  if me == view_server then
    for _, node in ipairs(replicas) do heard[node] = now() end
  else
    every(params.heartbeat, function() send(view_server, {type = "heartbeat", synced = synced}) end)
  end
end
