return {broken = function() return false end}
