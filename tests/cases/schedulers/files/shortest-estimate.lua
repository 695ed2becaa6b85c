scheduler{params={{name="aging",default=0.0}}}
function react(ready,now)
  local l={} for i,t in ipairs(ready) do l[i]=t end
  local function k(t) return estimate.mean_compute(t)-params.aging*(now-tasks.release(t)) end
  table.sort(l,function(a,b) return k(a)<k(b) end)
  for _,t in ipairs(l) do for n in nodes.fitting(t) do place(t,n) break end end
end
