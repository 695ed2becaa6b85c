-- This plan never ends, so that cancel_bench.cpp can measure how soon a cancel stops a script.
function plan()
  while true do end
end
