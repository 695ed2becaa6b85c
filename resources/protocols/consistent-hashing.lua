-- Nodes and keys are hashed onto a ring, and a key belongs to the next node clockwise. After a second the
-- last node joins, and only the keys that it takes over move. With placement=modulo nearly all do.
--
-- bug=no-wrap   The ring is not closed, so the keys beyond its last point belong to nobody.
-- bug=no-retry  A node deletes the keys that it hands over, whether or not they arrive.
program {
  description = "Consistent hashing moves few keys when a node joins.",
  reference = "Karger et al., Consistent Hashing and Random Trees, 1997",
  nodes = 5, duration = 4,
  faults = {"partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "count", default = 100, min = 1, help = "how many keys are stored"},
    {name = "vnodes", default = 1, min = 1, help = "how many points each node has on the ring (virtual nodes)"},
    {name = "placement", default = "ring", choices = {"ring", "modulo"}, help = "how a key's hash selects its node"},
    {name = "bug", default = "none", choices = {"none", "no-wrap", "no-retry"}, help = "the bug to plant"},
  },
  pictures = {{name = "hash values", as = "ring", keys = "stored"}},
  metrics = {
    {name = "keys_moved", better = "less", unit = "%", formula = "ring: 1 / n; modulo: 1 - 1 / n",
     expect = function() return params.placement == "ring" and 1 / #nodes or 1 - 1 / #nodes end},
    {name = "largest_load_over_mean", better = "less", of = "max"}, -- before the join
  },
  invariants = {
    ["no key is lost"] = function(state, final)
      local total = 0
      for _, node in ipairs(state) do total = total + (node.keys or 0) end
      if final and total ~= params.count then return false, "the nodes hold " .. total .. " of " .. params.count .. " keys" end
    end,
  },
}

local salt -- gives each run another ring

-- Returns the function that maps a key's position to one of the first `size` nodes.
local function placement(size)
  if params.placement == "modulo" then
    return function(position) return nodes[position % size + 1] end
  end
  local points, node_at, own = {}, {}, {}
  for i = 1, size do
    for vnode = 1, params.vnodes do
      local point = hash(salt .. "/" .. nodes[i] .. "#" .. vnode)
      points[#points + 1], node_at[point] = point, nodes[i]
      if i == index then own[vnode] = point end
    end
  end
  table.sort(points)
  draw("hash values", own)
  return function(position)
    local low, high = 1, #points + 1
    while low < high do -- a binary search for the next point
      local middle = (low + high) // 2
      if points[middle] < position then low = middle + 1 else high = middle end
    end
    if low > #points and params.bug ~= "no-wrap" then low = 1 end
    return node_at[points[low]]
  end
end

local stored, stored_count = {}, 0 -- the position of each key, or true until the salt is known
local size = 0 -- how many nodes are on the ring, as far as this node knows

local function store(key, position)
  if not stored[key] then stored_count = stored_count + 1 end
  stored[key] = position
end

local function send_reliably(node, body)
  rpc(node, body, function(answer)
    if not answer then send_reliably(node, body) end
  end, 0.2)
end

local function load_keys(owner)
  for key = 1, params.count do
    local position = hash(salt .. "/" .. key)
    if stored[key] or owner(position) == me then store(key, position) end
  end
  measure("largest_load_over_mean", stored_count * size / params.count)
end

local function rebalance(owner)
  local batches, before = {}, stored_count
  for key, position in pairs(stored) do
    local node = owner(position)
    if node ~= me then
      batches[node] = batches[node] or {}
      table.insert(batches[node], key)
      stored[key], stored_count = nil, stored_count - 1
    end
  end
  measure("keys_moved", (before - stored_count) / params.count)
  local hand_over = params.bug == "no-retry" and send or send_reliably
  for node, keys in pairs(batches) do hand_over(node, {type = "handover", keys = keys}) end
end

function on.ring(msg)
  if size == 0 then
    size, salt = math.max(#nodes - 1, 1), msg.salt
    load_keys(placement(size))
    draw("stored", stored)
  end
  if msg.size > size then
    if msg.salt ~= salt then -- the first node has restarted
      for key in pairs(stored) do stored[key] = hash(msg.salt .. "/" .. key) end
    end
    size, salt = msg.size, msg.salt
    rebalance(placement(size))
    draw("stored", stored)
  end
  role(index <= size and "member" or "joining")
  show("keys", stored_count)
  reply(msg, {})
end

function on.handover(msg)
  for _, key in ipairs(msg.keys) do store(key, not salt or hash(salt .. "/" .. key)) end
  if salt then draw("stored", stored) end
  show("keys", stored_count)
  if msg.msg_id then reply(msg, {}) end
end

-- The first node announces who is on the ring.
function start()
  if index > 1 then return end
  local chosen = math.random(1000000000)
  local function announce(members)
    for _, node in ipairs(nodes) do send_reliably(node, {type = "ring", size = members, salt = chosen}) end
  end
  announce(#nodes - 1)
  after(1, function() announce(#nodes) end)
end
