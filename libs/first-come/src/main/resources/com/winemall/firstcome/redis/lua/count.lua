-- Counts a request that the pool's owner rejected.
if redis.call('EXISTS', POOL) == 1 then
  count('requests')
  count(ARGV[1])
end
return {}
