package example

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
)

// startKafka gives the bootstrap servers, and the URL for faults.
func startKafka(t *testing.T) ([]string, string) {
	tool := exec.Command("highwater", "cluster", "--until-stdin-closes")
	tool.Stderr = new(strings.Builder)
	stdin, _ := tool.StdinPipe()
	stdout, _ := tool.StdoutPipe()
	if err := tool.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		stdin.Close()
		if tool.Wait() != nil {
			t.Error(tool.Stderr)
		}
	})
	var servers, url string
	if _, err := fmt.Fscan(stdout, &servers, &url); err != nil {
		t.Fatal(err)
	}
	return strings.Split(servers, ","), url + "script"
}
