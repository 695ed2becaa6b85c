-- Nodes transfer money at random, and a snapshot counts it without stopping them. At its first marker a
-- node records its balance and sends markers. What then arrives ahead of a channel's marker was in transit.
-- The channels must lose nothing and keep their order (FIFO), for which messages are numbered.
-- The inputs "open" with an "amount", "send" with an "amount" and "to", and "start" direct a node by hand.
--
-- bug=no-channel-state  Only the balances are recorded, so money in transit is missed.
-- bug=no-fifo           Messages are handled as they arrive, so a transfer and a marker can overtake each other.

local opening_balance = 100

-- Amounts may have decimals. A sum keeps 15 digits of its largest number, so that 0.1 + 0.2 is 0.3.
local function add(a, b)
  local sum = a + b
  if math.type(sum) == "integer" then return sum end
  local exponent = tonumber(string.format("%e", math.max(math.abs(a), math.abs(b), math.abs(sum))):match("e(.+)"))
  sum = tonumber(string.format("%." .. math.min(math.max(14 - exponent, 0), 99) .. "f", sum))
  return math.tointeger(sum) or sum
end

program {
  description = "The Chandy-Lamport snapshot records a consistent state of a running system.",
  reference = "Chandy and Lamport, Distributed Snapshots: Determining Global States of Distributed Systems, 1985",
  nodes = 3, duration = 4,
  faults = {"duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "count", default = 20, min = 1, help = "how many messages each node sends"},
    {name = "channels", default = "all", help = "the channels, such as n0-n1+n1>n2: '-' goes both ways, and '>' one way"},
    {name = "bug", default = "none", choices = {"none", "no-channel-state", "no-fifo"}, help = "the bug to plant"},
  },
  pictures = {{name = "snapshot", as = "list"}, {name = "balance", as = "stamp"}, {name = "awaited markers", as = "set"}},
  labels = {transfer = "{amount}", marker = ""}, states = {"balance"}, cut = "recording",
  metrics = {
    {name = "markers", of = "messages", types = {"marker"},
     formula = "n (n - 1)", expect = function() return params.channels == "all" and #nodes * (#nodes - 1) or nil end},
    {name = "money_recorded", better = "neither", formula = "100 n", expect = function() return opening_balance * #nodes end},
    {name = "money_in_transit", better = "neither"},
  },
  invariants = {
    ["money is conserved"] = function(state, final)
      local total, expected = 0, 0
      for _, node in ipairs(state) do
        if node.role ~= "recorded" then return not final, node.id .. " has not finished its snapshot" end
        total = add(add(total, node.snapshot.balance), node.snapshot.in_transit)
        expected = add(expected, node.opening or opening_balance)
      end
      return total == expected, "the snapshot holds " .. total .. " instead of " .. expected
    end,
  },
}

-- The channels

local deliver = {}                          -- handlers, by type
local sent, delivered, arrived = {}, {}, {} -- by node
for _, node in ipairs(nodes) do sent[node], delivered[node], arrived[node] = 0, 0, {} end

local outgoing, incoming = {}, {}           -- lists of peers
for _, peer in ipairs(peers) do
  local function has(channel) return params.channels == "all" or ("+" .. params.channels .. "+"):find("+" .. channel .. "+", 1, true) end
  local both = has(me .. "-" .. peer) or has(peer .. "-" .. me)
  if both or has(me .. ">" .. peer) then table.insert(outgoing, peer) end
  if both or has(peer .. ">" .. me) then table.insert(incoming, peer) end
end

local function send_in_order(node, body)
  sent[node] = sent[node] + 1
  body.number = sent[node]
  send(node, body)
end

local function receive(msg)
  local from = msg.src
  if arrived[from][msg.number] then return end -- a duplicate
  arrived[from][msg.number] = msg
  if params.bug == "no-fifo" then return deliver[msg.type](msg) end
  while arrived[from][delivered[from] + 1] do
    delivered[from] = delivered[from] + 1
    local due = arrived[from][delivered[from]]
    deliver[due.type](due)
  end
end
on.marker, on.transfer = receive, receive

-- The snapshot

local balance = opening_balance
local snapshot
local recording = {} -- the peers whose marker has yet to arrive

function deliver.marker(msg)
  if not snapshot then
    snapshot = {balance = balance, in_transit = 0}
    role("recording")
    for _, peer in ipairs(incoming) do recording[peer] = true end
    for _, peer in ipairs(outgoing) do send_in_order(peer, {type = "marker"}) end
  end
  recording[msg.src] = nil
  draw("awaited markers", recording)
  show("snapshot", snapshot)
  if not next(recording) then
    role("recorded")
    measure("money_recorded", add(snapshot.balance, snapshot.in_transit))
    measure("money_in_transit", snapshot.in_transit)
  end
end

function deliver.transfer(msg)
  balance = add(balance, msg.amount)
  show("balance", balance)
  if recording[msg.src] and params.bug ~= "no-channel-state" then
    snapshot.in_transit = add(snapshot.in_transit, msg.amount)
    show("snapshot", snapshot)
  end
end

local function pay(peer, amount)
  balance = add(balance, -amount)
  show("balance", balance)
  send_in_order(peer, {type = "transfer", amount = amount})
end

local function transfer()
  if balance == 0 or #outgoing == 0 then return end
  local amount = math.random(math.min(balance, 10))
  pay(outgoing[math.random(#outgoing)], amount)
end

function on.open(msg)
  balance = msg.amount
  show("opening", balance)
  show("balance", balance)
end

function on.send(msg)
  for _, peer in ipairs(msg.to) do pay(peer, msg.amount) end
end

function on.start()
  if not snapshot then deliver.marker({src = me}) end
end

function start()
  show("balance", balance)
  for _ = 1, params.count do after(2 * math.random(), transfer) end
  if index == 1 then after(1, function() send_in_order(me, {type = "marker"}) end) end
end
