function choose(instances) return 0 end
