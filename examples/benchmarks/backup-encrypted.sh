# The encrypted case of backup.sh, which reads this file: the node beside "tar | zstd | age" and restic.
# shellcheck shell=bash disable=SC2154,SC2034 # backup.sh sets and reads the variables

pack_encrypted() {
    tar -C "$work/data" -c . | zstd -q -3 -T2 | age -r "$recipient" -o "$work/tar/b1.tar.zst.age"
    sync "$work/tar/b1.tar.zst.age"
}

unpack_encrypted() {
    age -d -i "$work/identity" "$work/tar/b1.tar.zst.age" | zstd -q -dc | tar -C "$work/untar" -x
    sync -f "$work/untar"
}

# A command that runs restic and measures it, or nothing.
restic_meter=()
restic_cache=(--no-cache)
restic_backup_options=()

in_restic() {
    RESTIC_PASSWORD=benchmark "${restic_meter[@]}" restic --quiet "${restic_cache[@]}" --repo "${restic_repository:-$work/restic}" "$@" >/dev/null
}

restic_pack() { (cd "$work/data" && in_restic backup "${restic_backup_options[@]}" .); }

restic_unpack() {
    in_restic restore latest --target "$work/unrestic"
    sync -f "$work/unrestic"
}

# Each backup goes into a new repository, since restic stores nothing that it has already.
restic_backup() {
    rm -rf "$work/restic" && cp -a "$work/empty-restic" "$work/restic"
    settle
    timed_command restic_pack
}

restic_restore() {
    rm -rf "$work/unrestic"
    settle
    timed_command restic_unpack
}

# Lets the next node encrypt.
create_keys() {
    command -v age >/dev/null || fail "age: missing"
    rm -f "$work/identity"
    age-keygen -o "$work/identity" 2>/dev/null
    recipient=$(age-keygen -y "$work/identity")
    keys=("$recipient" "$work/identity")
}

# Compares a table of 64 files of $1 bytes. The functions of backup.sh see the local variables.
encrypted() {
    local warm_ups=${WARM_UPS:-3} pack=pack_encrypted unpack=unpack_encrypted peer="tar, zstd and age" restic=''
    local count recipient keys
    rm -rf "$work/restic" "$work/empty-restic"
    create_keys
    if command -v restic >/dev/null; then
        restic=yes
        in_restic init
        mv "$work/restic" "$work/empty-restic"
    else
        echo "restic is missing, and left out"
    fi
    for count in $shards; do
        describe_load 64 "$1" "$count"
        compare "encrypted" 1.3 1
        compgen -G "$work/backups/shard-*.tar.zst.age" >/dev/null || fail "the node has not encrypted its backup"
        if [[ -n $restic ]]; then come_back "$work/unrestic"; fi
    done
    rm -rf "$work/restic" "$work/unrestic" "$work/backups"
}
