# The bucket of backup.sh, which reads this file: SeaweedFS behind HAProxy, which delays and counts requests. Both listen only on loopback.
#
# shellcheck shell=bash disable=SC2154,SC2034 # backup.sh sets and reads the variables

# SeaweedFS takes the eight ports after that of the proxy.
proxy_port=18086
endpoint=http://127.0.0.1:$proxy_port
bucket_at_filer=http://127.0.0.1:$((proxy_port + 2))/buckets/benchmark
servers=()

require_bucket() {
    local tool number
    PATH=$PATH:/usr/sbin
    for tool in weed haproxy restic; do
        command -v $tool >/dev/null || fail "$tool: missing (expected: in the PATH, or only PARTS that need no bucket)"
    done
    for ((number = proxy_port; number <= proxy_port + 8; number++)); do
        if (exec 3<>"/dev/tcp/127.0.0.1/$number") 2>/dev/null; then fail "port $number is taken"; fi
    done
}

start_seaweedfs() {
    local option ports=() number=$proxy_port
    for option in {s3,filer,master,volume}.port {s3,filer,master,volume}.port.grpc; do ports+=("-$option=$((++number))"); done
    echo '{"identities": [{"name": "benchmark", "credentials": [{"accessKey": "benchmark", "secretKey": "benchmark"}],
        "actions": ["Admin", "Read", "Write", "List"]}]}' >"$work/bucket/identities.json"
    weed server -dir="$work/bucket" -ip=127.0.0.1 -ip.bind=127.0.0.1 -s3.ip.bind=127.0.0.1 "${ports[@]}" -s3.port.iceberg=0 \
        -s3 -s3.config="$work/bucket/identities.json" -master.telemetry=false -master.peers=none \
        -master.volumeSizeLimitMB=4096 -volume.max=100 >"$work/bucket/weed.log" 2>&1 &
    servers+=($!)
}

# Prints the rules that count the requests with the condition $2 in the variable $1.
counter() {
    echo "    http-request set-var(proc.$1) int(0) if { path /_forget }"
    echo "    http-request set-var(proc.$1) var(proc.$1,0),add(1) if $2 !{ path_beg /_ }"
}

# The proxy answers the paths that begin with "/_" itself. It has one thread, since several would lose counts.
start_proxy() {
    echo 'core.register_action("delay", {"http-req"}, function(txn) core.msleep(txn:get_var("proc.delay")) end)' >"$work/bucket/delay.lua"
    cat >"$work/bucket/haproxy.cfg" <<END
global
    nbthread 1
    maxconn 450
    tune.bufsize 262144
    lua-load "$work/bucket/delay.lua"
listen bucket
    bind 127.0.0.1:$proxy_port
    mode http
    timeout connect 10s
    timeout client 15m
    timeout server 15m
    option http-no-delay
    stick-table type integer size 1 store bytes_out_cnt
    http-request track-sc0 int(1) if !{ path_beg /_ }
    http-request return content-type text/plain lf-string "%[int(1),table_kbytes_out(bucket)]" if { path /_sent }
    http-request set-var(proc.delay) urlp_val(ms) if { path /_delay }
$(counter all TRUE && for method in GET HEAD PUT; do counter $method "{ method $method }"; done)
    http-request return content-type text/plain lf-string "$(printf '%%[var(proc.%s,0)] ' all GET HEAD PUT)" if { path /_count }
    http-request return status 200 if { path_beg /_ }
    http-request lua.delay if { var(proc.delay) -m int gt 0 }
    server seaweedfs 127.0.0.1:$((proxy_port + 1))
END
    haproxy -db -f "$work/bucket/haproxy.cfg" >"$work/bucket/haproxy.log" 2>&1 &
    servers+=($!)
}

# Sends a request without a body to the path $1 of the bucket. The other arguments are for curl.
ask_bucket() {
    curl --silent --fail --max-time 30 --output /dev/null --aws-sigv4 aws:amz:us-east-1:s3 --user benchmark:benchmark \
        --header "x-amz-content-sha256: $(sha256sum </dev/null | cut -d ' ' -f 1)" "${@:2}" "$endpoint/benchmark$1"
}

start_bucket() {
    local end=$((SECONDS + 60))
    mkdir "$work/bucket"
    start_seaweedfs
    start_proxy
    until ask_bucket '' --request PUT; do
        if ((SECONDS >= end)) || ! kill -0 "${servers[0]}" || ! kill -0 "${servers[1]}"; then
            tail "$work"/bucket/*.log >&2
            fail "$endpoint: the bucket was not created"
        fi
        sleep 0.2
    done
}

end_bucket() {
    if ((${#servers[@]})); then { kill -KILL "${servers[@]}" && wait "${servers[@]}"; } 2>/dev/null || true; fi
    servers=()
    rm -rf "$work/bucket"
}

set_delay() { curl --silent --show-error --fail "$endpoint/_delay?ms=$1"; }

# Prints the median milliseconds of nine small requests.
request_ms() {
    for _ in {1..9}; do ask_bucket '' --head --write-out '%{time_total}\n'; done | sort -n | awk 'NR == 5 { printf "%.1f", $1 * 1000 }'
}

remove_prefix() { curl --silent --show-error --fail --request DELETE "$bucket_at_filer/$1?recursive=true"; }

count_pieces() {
    curl --silent --show-error --fail --header 'Accept: application/json' "$bucket_at_filer/node/pieces/?limit=1000000" |
        grep -oE '"FullPath":"[^"]*\.zst(\.age)?"' | wc -l
}

forget_requests() { curl --silent --show-error --fail "$endpoint/_forget"; }

# Prints "all GET HEAD PUT" of the requests since forget_requests.
count_requests() { curl --silent --show-error --fail "$endpoint/_count"; }

# Prints the KiB of all answers so far, with their headers.
sent_kib() { curl --silent --show-error --fail "$endpoint/_sent"; }
