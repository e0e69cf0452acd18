-- Records the watermark of a gateway if there are arguments, and returns the earliest one whose lease still runs.
-- It belongs to no pool. Its only key is a hash: gateway → 'watermark|end of the lease'.
local WATERMARKS = KEYS[1]
local gateway, watermark, lease_millis = ARGV[1], ARGV[2], ARGV[3]
if gateway then
  redis.call('HSET', WATERMARKS, gateway, string.format('%s|%.0f', watermark, now + lease_millis * 1000))
end
local all, earliest = redis.call('HGETALL', WATERMARKS), nil
for i = 1, #all, 2 do
  local at, lease_ends = string.match(all[i + 1], '^(%d+)|(%d+)$')
  if tonumber(lease_ends) <= now then
    redis.call('HDEL', WATERMARKS, all[i])
  elseif not earliest or tonumber(at) < tonumber(earliest) then
    earliest = at
  end
end
return { earliest }
