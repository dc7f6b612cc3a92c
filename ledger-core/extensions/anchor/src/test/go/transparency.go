// Answers questions about checkpoints with Go's packages note and tlog, for GoTransparencyIT.
//
// Each line of the input is a command and its arguments; notes and hashes are in Base64. Each gets one line of output.
package main

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"fmt"
	"os"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

func main() {
	commands := map[string]func([]string) string{"open": open, "extends": extends, "sign": sign, "prove": prove}
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		words := strings.Fields(lines.Text())
		fmt.Println(commands[words[0]](words[1:]))
	}
}

// open VKEY NOTE: the number of signatures that were verified, and of those that were not.
func open(args []string) string {
	opened, err := note.Open(decode(args[1]), note.VerifierList(must(note.NewVerifier(args[0]))))
	if err != nil {
		return "refused"
	}
	return fmt.Sprint("accepted ", len(opened.Sigs), " ", len(opened.UnverifiedSigs))
}

// extends VKEY OLDER_NOTE NEWER_NOTE HASH...: whether the hashes lead from one checkpoint to the other.
func extends(args []string) string {
	older, newer := tree(args[0], args[1]), tree(args[0], args[2])
	var proof tlog.TreeProof
	for _, hash := range args[3:] {
		proof = append(proof, must(tlog.ParseHash(hash)))
	}
	if tlog.CheckTree(proof, newer.N, newer.Hash, older.N, older.Hash) != nil {
		return "refused"
	}
	return "accepted"
}

// sign ORIGIN BLOCK_HASH...: a verifier key, and the checkpoint of Go's own tree over the hashes.
func sign(args []string) string {
	origin, size := args[0], int64(len(args)-1)
	private, public, err := note.GenerateKey(bytes.NewReader(make([]byte, 32)), origin)
	text := fmt.Sprintf("%s\n%d\n%s\n", origin, size, must(tlog.TreeHash(size, grow(args[1:]))))
	signed := must(note.Sign(&note.Note{Text: text}, must(note.NewSigner(must(private, err)))))
	return public + " " + base64.StdEncoding.EncodeToString(signed)
}

// prove OLDER_SIZE BLOCK_HASH...: the hashes that show that the tree over all extends that over the first.
func prove(args []string) string {
	var hashes []string
	for _, hash := range must(tlog.ProveTree(int64(len(args)-1), must(strconv.ParseInt(args[0], 10, 64)), grow(args[1:]))) {
		hashes = append(hashes, hash.String())
	}
	return strings.Join(hashes, " ")
}

func tree(vkey, signed string) tlog.Tree {
	lines := strings.Split(must(note.Open(decode(signed), note.VerifierList(must(note.NewVerifier(vkey))))).Text, "\n")
	return tlog.Tree{N: must(strconv.ParseInt(lines[1], 10, 64)), Hash: must(tlog.ParseHash(lines[2]))}
}

func grow(records []string) tlog.HashReader {
	var stored []tlog.Hash
	reader := tlog.HashReaderFunc(func(indexes []int64) (hashes []tlog.Hash, _ error) {
		for _, index := range indexes {
			hashes = append(hashes, stored[index])
		}
		return hashes, nil
	})
	for i, record := range records {
		stored = append(stored, must(tlog.StoredHashes(int64(i), decode(record), reader))...)
	}
	return reader
}

func decode(text string) []byte {
	return must(base64.StdEncoding.DecodeString(text))
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
