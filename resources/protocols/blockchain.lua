-- Every node mines on the longest chain that it knows. Proof of work is a lottery without memory, so an
-- exponential wait stands for the hashing. A block that is mined before the last one is known forks the
-- chain, and one branch goes stale. double-spend.lua adds an attacker.
--
-- bug=drop-orphans  A block that arrives before its parent is thrown away.
-- bug=newest-block  A node follows the block that came last instead of the longest chain.

-- After each new height, the other nodes mine x blocks in vain. This is approximate unless n is large.
local function expected_stale_blocks()
  local x = (1 - 1 / #nodes) * params.delay / params.interval
  return x / (1 + x)
end

program {
  description = "A proof-of-work blockchain resolves its forks by the longest chain.",
  reference = "Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008",
  nodes = 4, duration = 30,
  faults = {"partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "interval", default = 1.0, unit = "s", min = 0.001, help = "the mean time between blocks"},
    {name = "delay", default = 0.2, unit = "s", min = 0, help = "the least time until another node has received and verified a block"},
    {name = "stop", default = 15.0, unit = "s", min = 0, help = "when mining ends"},
    {name = "bug", default = "none", choices = {"none", "drop-orphans", "newest-block"}, help = "the bug to plant"},
  },
  pictures = {{name = "chain", as = "tree"}, {name = "height", as = "stamp"}},
  metrics = {
    {name = "blocks_mined", better = "neither"},
    {name = "chain_length", better = "more", of = "max"},
    {name = "stale_blocks", better = "less", of = "mean", unit = "%",
     formula = "x / (1 + x), x = (1 - 1/n) delay / interval", expect = expected_stale_blocks},
    {name = "deepest_reorganisation", better = "less", of = "max"},
    {name = "messages_per_block", of = "messages", per = "blocks_mined",
     formula = "2 (n - 1)", expect = function() return 2 * (#nodes - 1) end},
  },
  invariants = {
    ["longest chain"] = function(state, final) -- branches of equal length may remain
      if not final then return end
      local first
      for _, node in ipairs(state) do
        if node.up and node.role == "idle" then
          first = first or node
          if node.height ~= first.height then
            return false, string.format("%s ends at height %d and %s at %d", first.id, first.height, node.id, node.height)
          end
        end
      end
    end,
  },
}

local tip = {id = "genesis", height = 0}
local blocks = {genesis = tip} -- by id
local orphans = {}             -- lists of blocks, by the id of their missing parent
local mined = 0

local function follow(block)
  local old, new = tip, block
  while old ~= new do -- back to the common ancestor
    if old.height > new.height then old = blocks[old.parent] else new = blocks[new.parent] end
  end
  measure("deepest_reorganisation", tip.height - old.height)
  measure("chain_length", block.height)
  tip = block
  show("tip", tip.id)
  show("height", tip.height)
  draw("chain", tip)
end

local function add(block)
  if blocks[block.id] then return end
  if not blocks[block.parent] then
    orphans[block.parent] = orphans[block.parent] or {}
    if params.bug ~= "drop-orphans" then table.insert(orphans[block.parent], block) end
    return
  end
  blocks[block.id] = block
  measure("stale_blocks", block.height <= tip.height) -- only one block of each height survives
  if block.height > tip.height or params.bug == "newest-block" then follow(block) end
  for _, child in ipairs(orphans[block.id] or {}) do add(child) end
  orphans[block.id] = nil
end

local function announce(peer, block)
  rpc(peer, {type = "block", block = block}, function(answer)
    if not answer then announce(peer, block) end
  end, 1)
end

local function mine()
  local wait = exponential(params.interval * #nodes)
  if now() + wait > params.stop then return end
  after(wait, function()
    mined = mined + 1
    local block = {id = me .. "/" .. mined, parent = tip.id, height = tip.height + 1, time = now()}
    measure("blocks_mined")
    add(block)
    for _, peer in ipairs(peers) do announce(peer, block) end
    mine()
  end)
end

function on.block(msg)
  reply(msg, {})
  after(math.max(msg.block.time + params.delay - now(), 0), function() add(msg.block) end)
end

function start()
  role("mining")
  after(math.max(params.stop + params.delay - now(), 0), function() role("idle") end)
  follow(tip)
  mine()
end
