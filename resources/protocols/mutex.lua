-- A node enters the critical section once all others have permitted it. A node defers its permission while
-- it is inside or has an older request, by Lamport clock. One crash or lost message blocks everyone.
--
-- bug=no-tie-break  Two nodes whose requests have the same timestamp permit each other.
program {
  description = "Mutual exclusion grants a lock in the order of Lamport timestamps.",
  reference = "Ricart and Agrawala, An Optimal Algorithm for Mutual Exclusion in Computer Networks, 1981",
  nodes = 3,
  workload = "mutex[count=20,rate=10,timeout=60s]",
  faults = {"duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "bug", default = "none", choices = {"none", "no-tie-break"}, help = "the bug to plant"},
  },
  pictures = {{name = "timestamp", as = "stamp"}, {name = "permissions", as = "set"}},
  metrics = {
    {name = "acquisitions", better = "more"},
    {name = "messages_per_acquisition", of = "messages", per = "acquisitions",
     formula = "2 (n - 1)", expect = function() return 2 * (#nodes - 1) end},
  },
}

local clock = 0
local timestamp     -- of this node's request, until it leaves the critical section
local holder        -- the client's name for the lock while this node is inside
local waiting = {}  -- requests of this node's clients
local deferred = {} -- requests of other nodes

local function enter()
  local client = table.remove(waiting, 1)
  holder = client.owner
  role("holding")
  measure("acquisitions")
  reply(client, {})
end

local function request()
  clock = clock + 1
  timestamp = clock
  role("waiting")
  show("timestamp", timestamp)
  local permissions = {}
  if #peers == 0 then enter() end
  for _, peer in ipairs(peers) do
    rpc(peer, {type = "request", timestamp = timestamp}, function()
      permissions[#permissions + 1] = peer
      draw("permissions", permissions)
      if #permissions == #peers then enter() end
    end)
  end
end

local function goes_before(msg)
  if timestamp ~= msg.timestamp then return timestamp < msg.timestamp end
  return params.bug ~= "no-tie-break" and me < msg.src
end

function on.request(msg)
  clock = math.max(clock, msg.timestamp)
  if holder or (timestamp and goes_before(msg)) then
    table.insert(deferred, msg)
    show("deferred", #deferred)
  else
    reply(msg, {})
  end
end

function on.acquire(msg)
  table.insert(waiting, msg)
  if not timestamp then request() end
end

function on.release(msg)
  reply(msg, {})
  if msg.owner ~= holder then return end
  for _, other in ipairs(deferred) do reply(other, {}) end
  holder, timestamp, deferred = nil, nil, {}
  role("idle")
  show("deferred", 0)
  draw("permissions", nil)
  if #waiting > 0 then request() end
end
