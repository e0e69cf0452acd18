-- Claims entries that another instance has not stored in time. It may have crashed.
local writer, idle_millis, limit = ARGV[1], ARGV[2], ARGV[3]
if redis.call('EXISTS', ENTRIES) == 0 then
  return {}
end
return redis.call('XAUTOCLAIM', ENTRIES, GROUP, writer, idle_millis, '0', 'COUNT', limit)[2]
