function choose(instances) return 1 end
