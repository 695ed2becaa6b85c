-- The first node stands for all honest miners, and the second attacks. With one secret block in hand it pays
-- a merchant, and mines on a branch without the payment. The merchant delivers after z confirmations.
-- The attack succeeds if the secret branch is longer than the honest one then or at any later time.
--
-- timing=random  All blocks take a random time (Rosenfeld, Analysis of Hashrate-Based Double Spending, 2014).
-- timing=mean    The z confirmations take exactly their mean time, as section 11 of Nakamoto's paper assumes.

-- P(k), the chance that the attacker mines k blocks during the confirmations, is Poisson for Nakamoto
-- and negative binomial for Rosenfeld. It then makes up z - k blocks with the chance (q / p)^(z - k).
local function expected_success()
  local q, p, z = params.share, 1 - params.share, params.confirmations
  if q >= p then return 1 end
  local poisson = params.timing == "mean"
  local success, chance = 1, poisson and math.exp(-z * q / p) or p ^ z
  for k = 0, z - 1 do
    success = success - chance * (1 - (q / p) ^ (z - k))
    chance = chance * (poisson and z * q / p or (z + k) * q) / (k + 1)
  end
  return math.max(success, 0)
end

program {
  description = "An attacker races the honest miners of a blockchain to undo a payment.",
  reference = "Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008",
  nodes = 2, duration = 1e9, -- the run ends with the last attack
  faults = {},
  params = {
    {name = "share", default = 0.3, min = 0.01, max = 0.99, help = "the attacker's share q of the hash rate"},
    {name = "confirmations", default = 5, min = 0, max = 500, help = "the number z of blocks for which the merchant waits"},
    {name = "timing", default = "random", choices = {"random", "mean"}, help = "how long the confirmations take"},
    {name = "count", default = 200, min = 1, help = "how many attacks are made"},
  },
  pictures = {{name = "chain", as = "tree"}, {name = "lead", as = "stamp"}},
  metrics = {
    {name = "attacks", better = "neither"},
    {name = "double_spends", better = "less", of = "mean", unit = "%",
     formula = "1 - sum(k < z) P(k) (1 - (q / (1 - q))^(z - k))", expect = expected_success},
  },
}

local interval = 600 -- Bitcoin's mean time between blocks, in seconds
local longest = 2000 -- an attack is given up after so many blocks, which matters only for q near 1/2
local q, p, z = params.share, 1 - params.share, params.confirmations
local attack = 0
local timer

-- Block k of this node's branch. Both branches of an attack begin at its block 0.
local head = {}
local function draw_head(k, label)
  if attack > params.count then return end
  local fork = 10000 * attack
  local id = fork + (index - 1) * 5000 + k
  head.id, head.parent, head.label = id, k > 1 and id - 1 or k == 1 and fork or nil, label
  draw("chain", head)
end

-- Leaves the old branch and mines a new one. wait(k) is the time that block k takes, and found(k) follows it.
local function mine(wait, found, k)
  if timer then cancel(timer) end
  if attack > params.count or k > longest then return end
  timer = after(wait(k), function()
    mine(wait, found, k + 1)
    found(k)
  end)
end

-- The honest miners

local function honest_wait(k)
  return params.timing == "mean" and k <= z and interval / p or exponential(interval / p)
end

function on.payment(msg)
  if msg.attack <= attack then return end
  attack = msg.attack
  draw_head(0)
  mine(honest_wait, function(k)
    draw_head(k, k == 1 and "payment" or k == z and "delivery" or nil)
    send(msg.src, {type = "block", attack = attack, height = k})
  end, 1)
end

-- The attacker

local secret, honest -- the lengths of the two branches
local next_attack

local function compare_branches()
  show("lead", secret - honest)
  local hopeless = (q / p) ^ (honest - secret + 1) < 1e-7 or honest == longest
  if honest < z or (secret <= honest and not hopeless) then return end
  measure("attacks")
  measure("double_spends", secret > honest)
  return next_attack()
end

function next_attack()
  attack, secret, honest = attack + 1, 1, 0
  send(nodes[1], {type = "payment", attack = attack}) -- the one after the last attack stops the miners
  mine(function() return exponential(interval / q) end, function()
    secret = secret + 1
    draw_head(secret)
    compare_branches()
  end, 1)
  if attack > params.count then return end
  show("attack", attack)
  draw_head(1, "secret")
  return compare_branches()
end

function on.block(msg)
  if msg.attack ~= attack then return end
  honest = math.max(honest, msg.height)
  compare_branches()
end

function start()
  assert(#nodes >= 2, "the race needs two nodes")
  role(index == 2 and "attacker" or "honest")
  if index == 2 then next_attack() end
end
